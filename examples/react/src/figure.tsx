import 'copartition';
import { useState } from 'react';

export function Figure({ preset }: { preset: string }) {
  const [link, setLink] = useState('');
  return (
    <>
      <co-partition preset={preset} oncp-change={({ detail }) => setLink(detail.link)} style={{ display: 'flow-root', minHeight: 780 }}>
        <p>With 6 vs 8 partitions, only one of ten keys matches.</p>
      </co-partition>
      <p>{link && `Set to ${link}`}</p>
    </>
  );
}
