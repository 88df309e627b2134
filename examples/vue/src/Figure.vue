<script setup lang="ts">
import 'copartition';
import { ref } from 'vue';

defineProps<{ preset: string }>();
const link = ref('');
</script>

<template>
  <co-partition :preset="preset" style="display: flow-root; min-height: 780px" @cp-change="(event) => (link = event.detail.link)">
    <p>With 6 vs 8 partitions, only one of ten keys matches.</p>
  </co-partition>
  <p v-if="link">Set to {{ link }}</p>
</template>
