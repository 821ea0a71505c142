<script setup lang="ts">
import { computed } from 'vue'
import DistrictPhones from '../../district/DistrictPhones.vue'
import { hasRole } from '../../session/session'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t as tableWords } from '../cases/words'
import type { Answer } from './results'
import { t } from './words'

/** Says why the results are incomplete, or where else to look if there are none. */
const props = defineProps<{ answer: Answer; total: number; needsCommunity: boolean }>()
defineEmits<{ retry: [] }>()

const failure = computed(() => {
  const missing = props.answer.results?.missing.map(service => t.services[service]) ?? []
  return props.answer.error || (missing.length ? t.missing(missing.join(t.separator)) : '')
})
const isEmpty = computed(() => !props.total && !failure.value)
const hints = computed(() => {
  const { text, results, expanded } = props.answer
  const isHotline = hasRole('hotline')
  return [
    isEmpty.value && props.needsCommunity && t.needsCommunity,
    isEmpty.value && isHotline && t.onlyHotline,
    isEmpty.value && t.privateByNumber,
    !isEmpty.value && isHotline && /^\d{6}$/.test(text) && t.digitsRepeat,
    expanded.some(group => results?.more.includes(group)) && t.narrow,
  ].filter((hint): hint is string => !!hint)
})
</script>

<template>
  <div v-if="failure || hints.length" class="notes">
    <div v-if="failure" class="wrap">
      <ErrorMessage :error="failure" />
      <button type="button" class="button" @click="$emit('retry')">{{ t.retry }}</button>
    </div>
    <strong v-if="isEmpty">{{ t.nothing(answer.text) }}</strong>
    <p v-for="hint in hints" :key="hint" class="soft">{{ hint }}</p>
    <p v-if="isEmpty && hasRole('clerk')" class="soft">
      {{ tableWords.elsewhere }}
      <DistrictPhones />
    </p>
  </div>
</template>

<style scoped>
.notes {
  display: grid;
  gap: var(--gap-1);
  overflow-wrap: anywhere;
}
</style>
