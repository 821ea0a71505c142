<script setup lang="ts">
import { computed } from 'vue'
import { nameOfCode, readNames } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import { formatArea, PLACES_IN_ROW } from '../../incident/area'
import BuildingsField from '../../incident/BuildingsField.vue'
import type { Ending } from './ending'
import EstimateField from './EstimateField.vue'
import ResultField from './ResultField.vue'
import { t } from './words'

/** Asks which buildings are restored. If the last one has to wait for the order, `whyNotAll` replaces the button. */
const props = defineProps<{ ending: Ending; whyNotAll: string; onCancel?: (() => void) | undefined }>()
const emit = defineEmits<{ done: [] }>()

const { form, buildings, ticked, left, restored, resumed, stockText, tick, send } = props.ending
void readNames()
const leftNames = computed(() =>
  formatArea(
    left.value.map(each => each.code),
    nameOfCode,
    PLACES_IN_ROW,
  ),
)
const mustWait = computed(() => !!buildings.value.length && !left.value.length && !!props.whyNotAll)
const submitLabel = computed(() => {
  if (mustWait.value) return undefined
  if (!left.value.length && restored.value.length) return t.endAndAsk
  return restored.value.length || resumed.value.length ? t.postAndTell : t.post
})

async function submit() {
  await send()
  emit('done')
}
</script>

<template>
  <AppForm
    :form="form"
    :action="submit"
    :submit-label="submitLabel"
    :disabled="!buildings.length || mustWait"
    :on-cancel="onCancel"
  >
    <BuildingsField
      name="restored"
      :label="t.whichRestored"
      :buildings="buildings"
      :ticked="ticked.map(each => each.code)"
      @tick="tick"
    />
    <p role="status">
      <strong>{{ left.length ? t.staysAffected(leftNames) : mustWait ? whyNotAll : t.noneLeft }}</strong>
    </p>
    <template v-if="!mustWait">
      <slot v-if="!left.length" />
      <EstimateField v-else v-model="form.values.estimate" :hint="t.restEstimateHint" />
      <ResultField v-model="form.values.text" :stock-text="stockText" />
    </template>
  </AppForm>
</template>
