'use client';

import 'copartition';

export function Figure({ preset }: { preset: string }) {
  return (
    <co-partition preset={preset} style={{ display: 'flow-root', minHeight: 780 }}>
      <p>With 6 vs 8 partitions, only one of ten keys matches.</p>
    </co-partition>
  );
}
