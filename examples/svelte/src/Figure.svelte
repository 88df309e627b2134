<script lang="ts">
  import 'copartition';

  let { preset }: { preset: string } = $props();
  let link = $state('');
</script>

<co-partition {preset} oncp-change={({ detail }) => (link = detail.link)} style="display: flow-root; min-height: 780px">
  <p>With 6 vs 8 partitions, only one of ten keys matches.</p>
</co-partition>
{#if link}<p>Set to {link}</p>{/if}
