<script setup lang="ts">
import { computed, ref } from 'vue'
import { EndIncidentLimits } from '../../api/lengths'
import { refreshAll, useQuery } from '../../api/query'
import { url } from '../../api/routes'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import NumberWarning from '../../forms/NumberWarning.vue'
import TextField from '../../forms/TextField.vue'
import { hasRole } from '../../session/session'
import { toLocalMinute, toTimestamp } from '../../time/calendar'
import Sheet from '../../ui/Sheet.vue'
import BarButtons from '../bar/BarButtons.vue'
import RollCallWarning from './RollCallWarning.vue'
import UpdateFields from './UpdateFields.vue'
import { t } from './words'

/** Lets the centre or the lead post an incident's updates and its result. */
const props = defineProps<{ id: string; isAnswered: boolean }>()
const route = { incident_id: props.id }
const { data: incident, refresh } = useQuery(() => url('/incidents/{incident_id}/public', route))
const hasEnded = computed(() => incident.value?.state === 'ended')
const runningEstimate = computed(() => (incident.value?.estimate_passed ? null : incident.value?.latest?.estimate))

const shownEstimate = computed(() => (runningEstimate.value ? toLocalMinute(runningEstimate.value) : ''))
const seesRollCall = ['dispatcher', 'clerk', 'committee'].some(hasRole)

const isUpdating = ref(false)
const update = useForm({
  draft: `incident-update ${props.id}`,
  initial: () => ({ text: '', estimate: shownEstimate.value }),
})
const isEnding = ref(false)
const ending = useForm({
  draft: `incident-end ${props.id}`,
  initial: () => ({ text: hasEnded.value ? (incident.value?.latest?.text ?? '') : '' }),
})

function startUpdate() {
  // Somebody else may have posted an estimate since the page was opened.
  void refresh()
  isUpdating.value = true
}

async function post() {
  const { text, estimate } = update.values
  await update.post(url('/incidents/{incident_id}/updates', route), {
    text: text.trim() || (incident.value?.latest?.text ?? ''),
    estimate: estimate ? toTimestamp(estimate) : null,
  })
  isUpdating.value = false
  refreshAll()
}

async function end() {
  await ending.post(url('/incidents/{incident_id}/end', route), ending.values)
  isEnding.value = false
  refreshAll()
}
</script>

<template>
  <div v-if="incident && incident.state !== 'dismissed'" class="updates unprinted">
    <button v-if="hasEnded" type="button" class="button plain" @click="isEnding = true">{{ t.correct }}</button>
    <template v-else>
      <BarButtons v-slot="{ main }" :rank="isAnswered ? 'procedure' : 'none'">
        <button v-if="isAnswered" type="button" class="button" :class="{ main }" @click="isEnding = true">
          {{ t.end }}
        </button>
        <button type="button" class="button" @click="startUpdate">{{ t.update }}</button>
      </BarButtons>
      <slot />
      <p v-if="incident.state === 'open'" class="soft">{{ isAnswered ? t.completed : t.endsLater }}</p>
    </template>
    <Sheet v-model="isUpdating" :title="t.update">
      <AppForm :form="update" :action="post" :submit-label="t.post">
        <UpdateFields
          v-model:text="update.values.text"
          v-model:estimate="update.values.estimate"
          :is-text-optional="update.values.estimate !== shownEstimate"
        />
        <p v-if="incident.latest" class="soft">{{ t.textStays(incident.latest.text) }}</p>
      </AppForm>
    </Sheet>
    <Sheet v-model="isEnding" :title="hasEnded ? t.correct : t.end">
      <AppForm :form="ending" :action="end" :submit-label="hasEnded ? t.post : t.endAndAsk">
        <template v-if="isEnding && !hasEnded">
          <RollCallWarning v-if="seesRollCall" :id="id" />
          <p>{{ t.stillCutOff }}</p>
        </template>
        <TextField
          v-model="ending.values.text"
          name="text"
          :label="t.result"
          :hint="t.resultHint"
          rows="3"
          v-bind="EndIncidentLimits.text"
          required
        />
        <NumberWarning :texts="[ending.values.text]" />
      </AppForm>
    </Sheet>
  </div>
</template>

<style scoped>
@media screen {
  .updates {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-2);
  }
}
</style>
