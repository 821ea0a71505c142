<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { itemName, changeImpact } from './data'
import { t } from './words'

/** Removes a street, community or grid that has neither open cases nor staff. */
const props = defineProps<{ code: string }>()
const emit = defineEmits<{ removed: [] }>()

const isConfirming = ref(false)
const sending = useAction()
const name = computed(() => itemName('place', props.code))
const isUnused = computed(() => {
  const { cases, people } = changeImpact('place', props.code)
  return !cases && !people.length
})

const remove = () =>
  sending.run(async () => {
    await api.post(url('/reference/places/{code}/removal', { code: props.code }), {})
    emit('removed')
  })
</script>

<template>
  <section v-if="isUnused">
    <button v-if="!isConfirming" type="button" class="button" @click="isConfirming = true">{{ t.remove }}</button>
    <template v-else>
      <p role="status">{{ t.removeHow(name) }}</p>
      <ErrorMessage :error="sending.error" />
      <button type="button" class="button" :disabled="sending.busy" @click="remove">{{ t.removeNow }}</button>
      <button type="button" class="button plain" @click="isConfirming = false">{{ t.keep }}</button>
    </template>
  </section>
</template>

<style scoped>
p {
  margin-bottom: var(--gap-2);
}
</style>
