<script setup lang="ts">
import { ref, watch } from 'vue'
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { CorrectEntryLimits } from '../../api/lengths'
import { isOffline } from '../../api/network'
import { url } from '../../api/routes'
import type { DiaryEntryView } from '../../api/types'
import Household from '../../care/round/Household.vue'
import { MET, t } from '../../care/round/words'
import { draft } from '../../forms/legacyDraft'
import { localDay } from '../../time/calendar'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Choices from './Choices.vue'
import Speaker from './Speaker.vue'

/** 更正: the household and the text of an entry, what came of the visit, who spoke, its promise, and whether it is confidential. */
const { entry } = defineProps<{ entry: DiaryEntryView }>()
const emit = defineEmits<{ corrected: [household: string | null] }>()
const written = {
  household: entry.household,
  met: entry.met,
  heard: entry.heard,
  person_id: entry.speaker?.person_id ?? null,
  confidential: !!entry.confidential,
  promise: entry.promise ?? '',
  promiseBy: entry.promise_by ?? '',
  isKept: !!entry.keeps,
}
const form = draft(`diary-correction ${entry.entry_id} ${entry.corrected_at ?? ''}`, written, [])
const { fields } = form
const isOpen = ref(false)
const sending = useAction()
// One that was left unfinished shows itself.
watch(fields, now => JSON.stringify(now) !== JSON.stringify(written) && (isOpen.value = true))

function close() {
  form.clear()
  isOpen.value = false
}

/** An entry that said only that the promise was kept must not go on saying so. */
function reword() {
  const [from, to] = fields.value.isKept ? [t.notKept, t.isKept] : [t.isKept, t.notKept]
  if (fields.value.heard === from) fields.value.heard = to
}

const save = () =>
  sending.run(async () => {
    const { heard, met, promise, promiseBy, isKept, ...others } = fields.value
    const changes = {
      ...others,
      met: others.household ? met : null,
      ...(heard !== entry.heard && { heard }),
      ...(promise !== written.promise && { promise }),
      ...(promiseBy !== written.promiseBy && { promise_by: promiseBy }),
      ...(written.isKept && !isKept && { reopens: true }),
    }
    await api.post(url('/diary/{entry_id}/corrections', entry), changes)
    close()
    emit('corrected', others.household)
  })
</script>

<template>
  <details class="fold" :open="isOpen" @toggle="isOpen = ($event.target as HTMLDetailsElement).open">
    <summary>{{ t.correct }}</summary>
    <form v-if="isOpen" class="stack" @submit.prevent="save">
      <p v-if="isOffline" role="status"><strong>{{ t.correctionNeedsNetwork }}</strong></p>
      <label v-if="entry.keeps" class="tick"><input v-model="fields.isKept" type="checkbox" @change="reword"><span>{{ t.isKept }}<small class="soft">{{ t.untickToReopen }}</small></span></label>
      <Household v-model="fields.household" :label="t.whichHome" :none="t.noHome" @update:model-value="fields.person_id = null" />
      <p v-if="entry.case_id && fields.household !== entry.household" class="soft">{{ t.caseStays }}</p>
      <fieldset v-if="fields.household" class="field">
        <legend>{{ t.met }}</legend>
        <Choices v-model="fields.met" class="choice" :values="MET" :names="t.metHow" />
      </fieldset>
      <div class="field">
        <label :for="entry.entry_id">{{ t.heard }}</label>
        <textarea :id="entry.entry_id" v-model="fields.heard" class="input" :readonly="sending.busy" rows="3" v-bind="CorrectEntryLimits.heard" :required="!!entry.heard" />
      </div>
      <template v-if="entry.promise">
        <div class="field">
          <label :for="`promise-${entry.entry_id}`">{{ t.promise }}</label>
          <input :id="`promise-${entry.entry_id}`" v-model="fields.promise" class="input" :readonly="sending.busy" v-bind="CorrectEntryLimits.promise" required>
        </div>
        <div class="field">
          <label :for="`by-${entry.entry_id}`">{{ t.promiseBy }}</label>
          <input :id="`by-${entry.entry_id}`" v-model="fields.promiseBy" class="input" type="date" :min="fields.promiseBy === written.promiseBy ? undefined : localDay(0)" required>
        </div>
      </template>
      <Speaker v-if="fields.household" v-model="fields.person_id" :household="fields.household" :named="fields.household === entry.household ? entry.speaker : null" :confidential="fields.confidential" />
      <label class="tick"><input v-model="fields.confidential" type="checkbox"><span>{{ t.confidential }}<small class="soft">{{ t.confidentialHow }}</small></span></label>
      <p class="soft">{{ t.earlierStays }}</p>
      <ErrorMessage :error="sending.error" />
      <div class="choice">
        <button class="button" :disabled="sending.busy">{{ t.save }}</button>
        <button type="button" class="button plain" @click="close">{{ t.leaveAsItIs }}</button>
      </div>
    </form>
  </details>
</template>
