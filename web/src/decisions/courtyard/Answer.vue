<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import type { ConsultationView } from '../../api/types'
import { useSteps } from '../../forms/steps'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import { t } from './words'

/** A resident answers in two taps: an option, and the button. */
const props = defineProps<{ consultation: ConsultationView }>()
const emit = defineEmits<{ answered: [] }>()
const answers = read(() => url('/consultations/{consultation_id}/answers', props.consultation))
const own = computed(() => answers.answer.value?.items[0]?.option ?? undefined)
const option = ref<number>()
watch(own, given => (option.value ??= given))
const { act, sending } = useSteps(() => void answers.refresh().then(() => emit('answered')))
</script>

<template>
  <form class="card" @submit.prevent="act(url('/consultations/{consultation_id}/answers', consultation), { option: option! })">
    <fieldset>
      <legend class="label">{{ t.choose }}</legend>
      <div class="choice">
        <label v-for="(each, at) in consultation.options" :key="at"><input v-model="option" class="unseen" type="radio" name="option" required :value="at"><span class="button">{{ each.text }}</span></label>
      </div>
    </fieldset>
    <ErrorMessage :error="sending.error" />
    <p v-if="own !== undefined && own === option" role="status">{{ t.answered }}</p>
    <button v-else class="button main" :disabled="sending.busy">{{ t.send }}</button>
  </form>
</template>
