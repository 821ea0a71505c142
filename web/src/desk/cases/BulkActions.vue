<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useAction, errorMessage } from '../../api/action'
import { api } from '../../api/client'
import { AddNoteLimits } from '../../api/lengths'
import { url, type Body } from '../../api/routes'
import type { Colleagues, TableRow } from '../../api/types'
import { departments } from '../../district/names'
import { caseTitle } from '../../district/title'
import { runConcurrently } from '../../lib/async'
import { categories, isOffered, hasRole } from '../../session/session'
import { classifiedFirst, differences } from '../../steps/merging'
import { t as ofForms } from '../../steps/words'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'
import { nameOf } from '../../words/words'
import { t } from './words'

/** The same step for all selected cases. Those for which it is refused are named, with the reason. */
const props = defineProps<{ rows: TableRow[] }>()
const emit = defineEmits<{ done: [refused: Map<string, string>, notice: string] }>()

type Step = keyof typeof t.steps
const AT_ONCE = 100
const offered = computed(() => {
  const has = (state: string) => props.rows.some(row => row.state === state)
  const all: [Step, string, boolean][] = [
    ['merge', 'm', hasRole('dispatcher') && props.rows.length > 1],
    ['classify', 'c', hasRole('dispatcher') && has('reported')],
    ['archive', 'a', hasRole('archivist') && has('closed')],
    ['handOver', 'h', !hasRole('department') && props.rows.length > 0],
  ]
  return all.filter(([, , isPossible]) => isPossible)
})
const step = ref<Step>()
const sending = useAction()
const [category, lead, to, note] = [ref(''), ref(''), ref(''), ref('')]
const colleagues = shallowRef<Colleagues['items']>([])
const main = computed(() => classifiedFirst(props.rows, undefined)[0])
const others = computed(() => props.rows.filter(row => row !== main.value))

function ask(wanted: Step) {
  if (!offered.value.some(([name]) => name === wanted)) return
  step.value = wanted
  sending.error = ''
  if (wanted !== 'handOver') return
  const path = url('/cases/{case_id}/colleagues', props.rows[0]!)
  void sending.run(async () => (colleagues.value = (await api.get(path)).items))
}

type Bulk = Body<'/cases/bulk'>
async function inBulk(name: Bulk['step'], rows: TableRow[], fields: object): Promise<Map<string, string>> {
  const refused = new Map<string, string>()
  for (let at = 0; at < rows.length; at += AT_ONCE) {
    const items = rows.slice(at, at + AT_ONCE).map(({ case_id }) => ({ case_id, ...fields }))
    for (const { case_id: id, problem } of (await api.post('/cases/bulk', { step: name, items })).items)
      if (problem) refused.set(id, [problem.title, problem.detail].filter(Boolean).join(' '))
  }
  return refused
}

async function handOver(rows: TableRow[]): Promise<Map<string, string>> {
  const failed = await runConcurrently(rows, row =>
    api.post(url('/cases/{case_id}/notes', row), { text: note.value, to: to.value }),
  )
  return new Map([...failed].map(([row, error]) => [row.case_id, errorMessage(error)]))
}

const STEPS: Record<Step, (rows: TableRow[]) => Promise<Map<string, string>>> = {
  merge: rows => inBulk('merge', rows, { master: main.value!.case_id }),
  classify: rows => inBulk('classify', rows, { category: category.value, lead: lead.value || null }),
  archive: rows => inBulk('archive', rows, {}),
  handOver,
}
const send = () =>
  sending.run(async () => {
    const taken = step.value!
    const rows = taken === 'merge' ? others.value : props.rows
    const refused = await STEPS[taken](rows)
    step.value = undefined
    emit('done', refused, t.done(t.steps[taken], rows.length - refused.size, refused.size))
  })

useKeys([
  ...(hasRole('dispatcher')
    ? [
        { keys: ['m'], name: () => t.steps.merge, does: () => ask('merge') },
        { keys: ['c'], name: () => t.steps.classify, does: () => ask('classify') },
      ]
    : []),
  ...(hasRole('archivist') ? [{ keys: ['a'], name: () => t.steps.archive, does: () => ask('archive') }] : []),
  ...(hasRole('department') ? [] : [{ keys: ['h'], name: () => t.steps.handOver, does: () => ask('handOver') }]),
])
</script>

<template>
  <button v-for="[name, key] in offered" :key="name" type="button" class="button" @click="ask(name)">{{ t.steps[name] }} <KeyCap :of="key" /></button>
  <Sheet :model-value="!!step" :title="step ? t.steps[step] : ''" @update:model-value="step = undefined">
    <form v-if="step" class="stack" @submit.prevent="send">
      <template v-if="step === 'merge' && main">
        <p>{{ t.mergeInto(others.length, main.number) }}</p>
        <blockquote>{{ caseTitle(main.excerpt, main.category) }}</blockquote>
        <p v-if="main.address">{{ main.address }}</p>
        <p v-for="why in differences(main, others)" :key="why" class="fault">{{ ofForms.differs[why] }}</p>
      </template>
      <p v-else>{{ t.selected(rows.length) }}</p>
      <template v-if="step === 'classify'">
        <div class="field">
          <label for="bulk-category">{{ t.columns.category }}</label>
          <select id="bulk-category" v-model="category" class="input" required autofocus><option v-for="one in categories.filter(it => it.parent && isOffered(it))" :key="one.code" :value="one.code">{{ nameOf(one) }}</option></select>
        </div>
        <div class="field">
          <label for="bulk-lead">{{ t.columns.department }}</label>
          <select id="bulk-lead" v-model="lead" class="input"><option value="">{{ t.usualLead }}</option><option v-for="one in departments.filter(it => !it.removed)" :key="one.code" :value="one.code">{{ nameOf(one) }}</option></select>
        </div>
      </template>
      <template v-if="step === 'handOver'">
        <div class="field">
          <label for="bulk-to">{{ t.colleague }}</label>
          <select id="bulk-to" v-model="to" class="input" required autofocus><option v-for="one in colleagues" :key="one.account_id" :value="one.account_id">{{ one.name }}</option></select>
        </div>
        <div class="field"><label for="bulk-note">{{ t.note }}</label><textarea id="bulk-note" v-model="note" class="input" v-bind="AddNoteLimits.text" required /></div>
      </template>
      <p v-if="step === 'archive'" class="soft">{{ t.archiveHow }}</p>
      <ErrorMessage :error="sending.error" />
      <button class="button main" :disabled="sending.busy" :autofocus="step === 'merge'">{{ t.steps[step] }}</button>
    </form>
  </Sheet>
</template>
