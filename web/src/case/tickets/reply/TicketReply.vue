<script setup lang="ts">
import { computed, inject, nextTick, ref, watch, watchEffect } from 'vue'
import { api } from '../../../api/client'
import { ReplyEntryLimits } from '../../../api/lengths'
import { useQuery } from '../../../api/query'
import { url } from '../../../api/routes'
import type { CaseView, ConfirmedReply } from '../../../api/types'
import AppForm from '../../../forms/AppForm.vue'
import { useForm } from '../../../forms/form'
import TextField from '../../../forms/TextField.vue'
import { useStepTaken } from '../../../steps/taken'
import { formatDateTime } from '../../../time/format'
import Fold from '../../../ui/Fold.vue'
import KeyCap from '../../../ui/KeyCap.vue'
import { useKeys } from '../../../ui/keys'
import Listing from '../../../ui/Listing.vue'
import BarButtons from '../../bar/BarButtons.vue'
import { describeWarnings, REPLY_PANE, toEntry } from './reply'
import { t } from './words'

/** The reply to a ticket: the hotline reads, edits and confirms it, and may correct it later. */
const props = defineProps<{ view: CaseView }>()
const { case_id } = props.view
const pane = inject(REPLY_PANE, undefined)
const reportStep = useStepTaken()
const query = useQuery(() => url('/city-tickets/replies', { case_id }))
const draft = computed(() => query.data.value?.items[0])
/** `begunOn` is the `version` on which the user began to edit, and empty if they have not. */
const form = useForm({ draft: `ticket-reply ${case_id}`, initial: { text: '', begunOn: '' } })
const { values } = form
const appForm = ref<InstanceType<typeof AppForm>>()
const field = ref<{ focus(): void }>()

const version = computed(() => `${draft.value?.basis} ${draft.value?.follows}`)
const text = computed({
  get: () => (values.begunOn ? values.text : (draft.value?.text ?? '')),
  set: typed => Object.assign(values, { text: typed, begunOn: values.begunOn || version.value }),
})
const isOpen = computed(() => !!draft.value && (!!values.begunOn || (draft.value.has_outcome && !draft.value.current)))
const hasChanged = computed(() => !draft.value?.current && draft.value?.earlier[0]?.round === draft.value?.round)
/** The warnings of the edited text that was last checked. */
const checked = ref<{ text: string; warnings: string[] }>()
const warnings = computed(() => {
  if (text.value === draft.value?.text) return describeWarnings(draft.value)
  return checked.value?.warnings ?? (draft.value ? describeWarnings(draft.value) : [])
})
const isWarned = computed(
  () => warnings.value.length > 0 && [draft.value?.text, checked.value?.text].includes(text.value),
)
const describe = (reply: ConfirmedReply) => t.confirmedBy(reply.by_name ?? '', formatDateTime(reply.at))

watch(() => props.view.version, query.refresh)
if (pane) watchEffect(() => (pane.isEdited.value = !!values.begunOn))

function edit() {
  text.value = draft.value!.text
  void nextTick(() => field.value?.focus())
}

function discard() {
  checked.value = undefined
  form.reset()
}

/** Check an edited text, and return whether that has brought up warnings which the user has yet to see. */
async function findsNewWarnings(): Promise<boolean> {
  const typed = text.value
  if ([draft.value!.text, checked.value?.text].includes(typed)) return false
  const found = await api.post('/city-tickets/replies', { items: [toEntry(draft.value!, typed)], dry_run: true })
  checked.value = { text: typed, warnings: describeWarnings(draft.value!, typed, found.warnings?.[case_id] ?? []) }
  return checked.value.warnings.length > 0
}

async function confirmReply() {
  const items = [toEntry(draft.value!, text.value)]
  if (await findsNewWarnings()) return false
  const { confirmed } = await form.post('/city-tickets/replies', { items })
  await query.refresh()
  if (!confirmed.length) throw new Error(t.outdated)
  discard()
  ;(pane?.onConfirmed ?? reportStep)(t.confirmed(1))
}

const submit = () => void appForm.value?.submit()
if (pane) useKeys([{ keys: ['enter'], name: () => t.confirm, handler: submit }])
</script>

<template>
  <Listing v-if="pane && !draft" :query="query" :empty="false" empty-text="" />
  <section v-if="draft && (isOpen || draft.follows)" class="reply stack unprinted">
    <AppForm v-if="isOpen" ref="appForm" :form="form" :action="confirmReply">
      <p v-if="hasChanged" class="doubt">{{ t.changed }}</p>
      <div v-if="warnings.length" class="doubt" role="alert">
        <p v-for="warning in warnings" :key="warning">{{ warning }}</p>
      </div>
      <TextField
        ref="field"
        v-model="text"
        name="text"
        :label="t.title(draft.round)"
        :hint="draft.state === 'answered' ? t.unchecked : undefined"
        rows="8"
        v-bind="ReplyEntryLimits.text"
        required
      />
      <div v-if="values.begunOn && values.begunOn !== version" class="doubt" role="status">
        <strong>{{ t.overtaken }}</strong>
        <p class="text">{{ draft.text }}</p>
        <button type="button" class="button" @click="discard">{{ t.takeNew }}</button>
      </div>
    </AppForm>
    <template v-else>
      <h3>{{ t.title(draft.round) }}</h3>
      <div v-if="draft.current">
        <p class="text">{{ draft.current.text || t.withheld }}</p>
        <p class="soft">{{ describe(draft.current) }}</p>
      </div>
    </template>
    <Fold v-if="draft.earlier.length" :label="t.earlier(draft.earlier.length)">
      <div v-for="reply in draft.earlier" :key="reply.sequence">
        <p class="text">{{ reply.text || t.withheld }}</p>
        <p class="soft">{{ describe(reply) }}</p>
      </div>
    </Fold>
  </section>
  <BarButtons v-if="draft" v-slot="{ main }" :rank="isOpen ? 'conclusion' : 'none'">
    <template v-if="isOpen">
      <button type="button" class="button" :class="{ main }" :disabled="form.busy" @click="submit">
        {{ isWarned ? t.confirmAnyway : t.confirm }}
        <KeyCap v-if="pane" of="enter" />
      </button>
      <button v-if="values.begunOn" type="button" class="button plain" @click="discard">{{ t.discard }}</button>
    </template>
    <button v-else type="button" class="button" @click="edit">{{ draft.current ? t.correct : t.replyEarly }}</button>
  </BarButtons>
</template>

<style scoped>
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.doubt {
  display: grid;
  justify-items: start;
  gap: var(--gap-2);
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  background: var(--lantern-pale);
}
</style>
