<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import Emergency from '../ui/Emergency.vue'
import { adviceFor } from './advice'
import { t } from './words'

/** What to do and whom to ring, as soon as unsent text names a danger. If `quiet`, the page shows the advice. */
const props = defineProps<{ text: string; quiet?: boolean }>()
const advice = computed(() => adviceFor(props.text))
const emit = defineEmits<{ warns: [advice: string] }>()
watch(advice, text => emit('warns', text), { immediate: true })
const box = ref<HTMLElement>()
watch(box, element => element?.scrollIntoView({ block: 'nearest' }), { flush: 'post' })
</script>

<template>
  <div v-if="advice && !quiet" ref="box"><Emergency :advice="advice" :reason="t.callFirst" /></div>
</template>
