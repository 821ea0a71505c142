<script setup lang="ts">
import { computed, defineAsyncComponent, onMounted, ref, shallowRef, watch } from 'vue'
import { errorMessage } from '../../api/action'
import { read, refreshAll } from '../../api/answers'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import { allows } from '../../api/steps'
import type { CaseSummary, TriageItem } from '../../api/types'
import Dangers from '../../case/alarms/Dangers.vue'
import { enqueueDecisions, hasEndedSince, refusals, resume, undeliveredKeys, undo, waiting, type Step, type StepBody } from '../../case/centre/triageDecisions'
import { t as ofConfidential } from '../../case/confidential/words'
import Colleague from '../../case/queue/Colleague.vue'
import { readNames } from '../../district/names'
import { navigate } from '../../router/router'
import { categories } from '../../session/session'
import { ActionForm } from '../../steps/lazyForm'
import { dangersLeftOut, differences, similarToAll, type Compared, type Difference } from '../../steps/merging'
import { WRONGDOING } from '../../steps/redaction'
import { kindsWithDepartments, offeredKinds } from '../../steps/work'
import Finder from '../../ui/Finder.vue'
import KeyCap from '../../ui/KeyCap.vue'
import { useKeys } from '../../ui/keys'
import Sheet from '../../ui/Sheet.vue'
import { likelyCategories } from '../../words/likely'
import { named, nameOf, words } from '../../words/words'
import { tableAddress } from '../cases/address'
import CaseSearch from '../cases/CaseSearch.vue'
import { useFilters } from '../cases/filterState'
import { useSelection } from '../cases/selection'
import { t as ofTable } from '../cases/words'
import ConfidentialityPanel from '../confidential/ConfidentialityPanel.vue'
import Waiting from '../confidential/Waiting.vue'
import Frame from '../Frame.vue'
import DecisionBar from './DecisionBar.vue'
import { prefetchDetails, caseDetails } from './details'
import { leadOptions } from './leads'
import MergeSelection from './MergeSelection.vue'
import MergeWarnings from './MergeWarnings.vue'
import QuestionForm from './QuestionForm.vue'
import { useQueue } from './queue'
import QueueList from './QueueList.vue'
import RefusalForm from './RefusalForm.vue'
import ReportDetails from './ReportDetails.vue'
import SimilarCases from './SimilarCases.vue'
import { t } from './words'

const Asked = defineAsyncComponent(() => import('./Asked.vue'))
const WaitingErasures = defineAsyncComponent(() => import('../../case/erasure/Waiting.vue'))
const Automatic = defineAsyncComponent(() => import('../automatic/AutomaticStatus.vue'))
const Behind = defineAsyncComponent(() => import('../urging/Behind.vue'))
const ClusterHint = defineAsyncComponent(() => import('./ClusterHint.vue'))
const MainCaseForm = defineAsyncComponent(() => import('./MainCaseForm.vue'))
const NoAlerts = defineAsyncComponent(() => import('./NoAlerts.vue'))
const TimeClaims = defineAsyncComponent(() => import('../../case/doubts/TimeClaims.vue'))
const Unheard = defineAsyncComponent(() => import('./Unheard.vue'))

const filters = useFilters()
const filterCount = computed(() => Object.keys(filters.value).length)
const Filters = defineAsyncComponent(() => import('../cases/Filters.vue'))
const areFiltersShown = ref(false)
const field = ref<InstanceType<typeof CaseSearch>>()
watch(areFiltersShown, () => void readNames())
const { reading, page, items, current, isGone, choose, move, after } = useQueue(filters)
const departments = read(() => '/reference/departments')
onMounted(resume)

type Dialog = 'category' | 'refusal' | 'question' | 'split' | 'main' | 'lead'
const dialog = ref<Dialog | null>(null)
const isOpen = (what: Dialog) =>
  computed({ get: () => dialog.value === what, set: open => (dialog.value = open ? what : null) })
const [choosing, refusing, questioning, splitting, finding, choosingLead] = [
  isOpen('category'),
  isOpen('refusal'),
  isOpen('question'),
  isOpen('split'),
  isOpen('main'),
  isOpen('lead'),
]

const { ids: selected, toggle: select, toggleAll } = useSelection(() => items.value.map(each => each.case_id))
watch(filters, () => selected.clear())

function selectOnly(reports: TriageItem[]) {
  selected.clear()
  for (const { case_id: id } of reports) selected.add(id)
  choose(reports[0]?.case_id)
}

const marked = ref(0)
const notice = ref('')
const NOTICE_MS = 8000
watch(notice, (_new, _old, onCleanup) => {
  const timer = setTimeout(() => (notice.value = ''), NOTICE_MS)
  onCleanup(() => clearTimeout(timer))
})

const frame = ref<InstanceType<typeof Frame>>()
/** All that wait, for the heading and the tab alike. The list may hold only the first, and leaves out what was just decided. */
const total = computed(() => {
  if (!page.value || filterCount.value) return undefined
  if (!page.value.next_cursor) return items.value.length
  const counted = frame.value?.counts?.items.find(({ desk }) => desk === 'triage')?.waiting
  return counted && items.value.length + Math.max(0, counted - page.value.items.length)
})
const heading = computed(() => {
  if (!page.value) return reading.problem.value ? words.unreachable : words.loading
  if (total.value) return t.waiting(total.value, false)
  return (filterCount.value ? t.matching : t.waiting)(items.value.length, !!page.value.next_cursor)
})
/** What the system knows of the open case, once it has been fetched. */
const view = computed(() => caseDetails.get(current.value?.case_id ?? '')?.view)
const canSplit = computed(() => !selected.size && !!view.value && allows(view.value, 'split'))
const canAsk = computed(() => !!selected.size || !view.value?.anonymous)
const names = computed(() => reading.answer.value?.names ?? {})
/** What is hardly likely is no help. */
const LEAST_SHARE = 0.02
const suggestions = computed(() => {
  const shown = targets.value.find(each => each === current.value) ?? targets.value[0]
  return shown?.suggestions?.filter(({ share }) => share >= LEAST_SHARE) ?? []
})
const refusal = computed(() => refusals.get(current.value?.case_id ?? ''))
/** What the next step is about: the selected cases, or the one that is open. */
const targets = computed(() =>
  selected.size ? items.value.filter(each => selected.has(each.case_id)) : current.value ? [current.value] : [],
)
const similar = computed(() =>
  similarToAll(targets.value).filter(each => !hasEndedSince(each.case_id, reading.at.value)),
)
const offered = computed(() => kindsWithDepartments(departments.answer.value?.items ?? []))

/** The lead department for the next classification; without one, the category's own leads. */
const lead = shallowRef<{ key: string; name: string }>()
const leads = computed(() => leadOptions(departments.answer.value?.items ?? [], targets.value[0]?.departments ?? []))
function chooseLead(chosen: { key: string; name: string }) {
  lead.value = chosen.key ? chosen : undefined
  dialog.value = null
}
watch(
  () => current.value?.case_id,
  () => selected.size || (lead.value = undefined),
)

watch(current, () => (marked.value = 0))
watch(
  () => selected.size,
  () => {
    marked.value = 0
    prefetchDetails(similar.value.map(({ case_id }) => ({ case_id, version: 0 })))
  },
)
// The notice of a decision is no longer true once a part of it was refused.
watch(
  () => refusals.size,
  (now, before) => now > before && (notice.value = ''),
)
// What somebody else has decided meanwhile is gone from the list: one sentence says so.
watch(page, found => {
  if (!found || filterCount.value) return
  const left = new Map(found.items.map(each => [each.case_id, each]))
  for (const [id, { decision, problem }] of refusals) {
    // Once the danger is dismissed, the reason holds no more.
    if (problem.code === 'danger_would_be_lost' && !left.get(id)?.danger) refusals.delete(id)
    if (left.has(id)) continue
    notice.value = t.wasFaster(decision.number, errorMessage(problem))
    refusals.delete(id)
  }
})

/** The danger that was answered here last: if that takes the open case out of the queue, the next one opens. */
const answered = ref('')
const isDangerShown = ref(false)
watch(
  [isGone, answered],
  () => isGone.value && current.value?.case_id === answered.value && choose(after(new Set([answered.value]))?.case_id),
)

function take<S extends Step>(step: S, body: StepBody<S>, what: string, on: readonly TriageItem[] = targets.value) {
  dialog.value = null
  if (!on.length) return
  const leaving = new Set(on.map(each => each.case_id))
  const next = isGone.value || leaving.has(current.value!.case_id) ? after(leaving) : current.value
  if (isGone.value && !selected.size) notice.value = t.gone(current.value!.number)
  else {
    enqueueDecisions(on.map(({ case_id: caseId, number, version }) => ({ caseId, number, version, step, body })))
    notice.value = on.length > 1 ? t.several(what, on.length) : what
  }
  selected.clear()
  lead.value = undefined
  choose(next?.case_id)
}

const confidentiality = ref<InstanceType<typeof ConfidentialityPanel>>()

/** A confidential report gets its version for the department first, unless help cannot wait. */
function classify(category: string) {
  const chosen = categories.value.find(({ code }) => code === category)
  const body = { category, ...(lead.value && { lead: lead.value.key }) }
  const what = [nameOf(chosen) || category, lead.value && t.goesTo(lead.value.name)].filter(Boolean).join(' · ')
  const send = (on?: TriageItem[]) => take('classification', body, t.done.classification(what), on)
  const item = current.value
  if (
    selected.size ||
    isGone.value ||
    !item ||
    !(item.confidential || category === WRONGDOING) ||
    view.value?.redaction ||
    item.danger ||
    chosen?.urgency === 'U'
  )
    return send()
  dialog.value = null
  void confidentiality.value?.write(version => send([{ ...item, version }]))
}

/** A merge across communities or categories, or one that leaves dangers out, waits for the dispatcher's confirmation. */
const doubted = shallowRef<{ why: Difference[]; leftOut: TriageItem[]; merged: number; merge: () => void }>()

/** The selected reports, while their merge waits for confirmation. */
const previewed = shallowRef<TriageItem[]>()

/** The last merge: its notice leads to the main case. */
const merged = shallowRef<{ into: string; notice: string }>()

type Main = Compared & Pick<CaseSummary, 'case_id' | 'number'>

function sendMerge(main: Main, reports: readonly TriageItem[]) {
  doubted.value = undefined
  previewed.value = undefined
  const wasSelection = selected.size > 1
  take('merge', { master: main.case_id }, t.done.merge(main.number), reports)
  if (waiting.size) merged.value = { into: main.case_id, notice: notice.value }
  // A main case that still waits is the next to classify.
  if (wasSelection && items.value.some(each => each.case_id === main.case_id)) choose(main.case_id)
}

/** `known` says whether the main case is a danger itself. */
function mergeInto(main: Main, known: Pick<CaseSummary, 'danger' | 'step'> | undefined, chosen: readonly TriageItem[]) {
  const others = chosen.filter(each => each.case_id !== main.case_id)
  const leftOut = dangersLeftOut(known, others)
  const reports = others.filter(each => !leftOut.includes(each))
  dialog.value = null
  const send = () => sendMerge(main, reports)
  const why = differences(main, reports)
  if (why.length || leftOut.length) doubted.value = { why, leftOut, merged: reports.length, merge: send }
  else send()
}

async function mergeIntoSimilar() {
  const [main, reports] = [similar.value[marked.value], targets.value]
  if (!main) return void (finding.value = reports.length > 0)
  // Whether it is a danger may have changed since it was fetched.
  const known = reports.some(each => each.danger)
    ? await api.get(url('/cases/{case_id}', main)).catch(() => caseDetails.get(main.case_id)?.view)
    : undefined
  mergeInto(main, known, reports)
}

function merge() {
  if (targets.value.length < 2) return void mergeIntoSimilar()
  previewed.value = targets.value
}

function finishSplit() {
  dialog.value = null
  notice.value = t.isSplit
  refreshAll()
}

function takeBack() {
  const [first] = undo()
  notice.value = first ? t.undone : t.tooLate
  if (first) choose(first)
}

const ask = (what: Dialog) => () => void (targets.value.length && (dialog.value = what))
useKeys([
  {
    keys: ['1', '2', '3'],
    name: () => t.takeSuggestion,
    does: key => suggestions.value[Number(key) - 1] && classify(suggestions.value[Number(key) - 1]!.category),
  },
  { keys: ['enter', 'c'], name: () => t.more, does: ask('category') },
  { keys: ['m'], name: () => t.merge, does: merge },
  {
    keys: ['n'],
    name: () => t.nextSimilar,
    does: () => (marked.value = (marked.value + 1) % (similar.value.length || 1)),
  },
  { keys: ['a'], name: () => t.ask, does: () => canAsk.value && ask('question')() },
  { keys: ['r'], name: () => t.refuse, does: ask('refusal') },
  { keys: ['s'], name: () => t.split, does: () => canSplit.value && (splitting.value = true) },
  {
    keys: ['w'],
    name: () => ofConfidential.write,
    does: () => current.value?.confidential && confidentiality.value?.write(),
  },
  { keys: ['z'], name: () => t.undo, does: takeBack },
  { keys: ['j', 'arrowdown'], name: () => t.next, does: () => move(1) },
  { keys: ['k', 'arrowup'], name: () => t.previous, does: () => move(-1) },
  { keys: ['x'], name: () => t.select, does: () => select(current.value?.case_id) },
  { keys: ['v'], name: () => ofTable.selectRange, does: () => select(current.value?.case_id, true) },
  { keys: ['*'], name: () => t.selectAll, does: toggleAll },
  { keys: ['l'], name: () => t.chooseLead, does: ask('lead') },
  { keys: ['q'], name: () => t.filter, does: () => field.value?.focus() },
  { keys: ['t'], name: () => t.inTable, does: () => navigate(tableAddress(filters.value)) },
  { keys: ['escape'], name: () => t.clear, does: () => selected.clear() },
  { keys: ['o'], name: () => t.openCase, does: () => current.value && navigate(`/cases/${current.value.case_id}`) },
])
</script>

<template>
  <Frame ref="frame" :title="t.title" :waiting="total">
    <div class="triage">
      <Dangers class="first" :chosen="targets.map(each => each.case_id)" @answered="answered = $event" @asks="isDangerShown = $event" />
      <div class="ahead"><Behind /><WaitingErasures /></div>
      <section class="list" :aria-label="t.title">
        <header>
          <h2><span role="status">{{ heading }}</span></h2>
          <button type="button" class="button plain" :aria-label="t.previous" @click="move(-1)">↑ <KeyCap of="k" /></button>
          <button type="button" class="button plain" :aria-label="t.next" @click="move(1)">↓ <KeyCap of="j" /></button>
        </header>
        <NoAlerts />
        <Automatic />
        <div class="narrowing">
          <CaseSearch ref="field" v-model="filters" />
          <button type="button" class="button plain" :aria-expanded="areFiltersShown" @click="areFiltersShown = !areFiltersShown">{{ filterCount ? t.filtered(filterCount) : t.filter }} <KeyCap of="q" /></button>
          <p v-if="field?.hint" class="whole soft" role="status">{{ field.hint }}</p>
          <Filters v-if="areFiltersShown" v-model="filters" at-triage class="whole" />
          <p v-if="filterCount || selected.size" class="whole">
            <button type="button" class="button plain" @click="toggleAll">{{ t.selectAll }} <KeyCap of="*" /></button>
            <template v-if="filterCount">
              <a class="button plain" :href="tableAddress(filters)">{{ t.inTable }} <KeyCap of="t" /></a>
              <button type="button" class="button plain" @click="filters = {}">{{ t.showAll }}</button>
            </template>
          </p>
        </div>
        <Unheard />
        <TimeClaims />
        <ClusterHint v-if="!filterCount" :items="items" :names="names" @select="selectOnly" />
        <Waiting />
        <QueueList :items="items" :names="names" :current="current?.case_id ?? ''" :selected="selected" :holds-page="isDangerShown" @choose="choose" @select="select" />
        <Asked />
        <a class="button plain rules" href="/desk/automatic">{{ t.automatic }}</a>
        <a class="button plain rules" href="/desk/danger-rules">{{ t.dangerRules }}</a>
      </section>

      <section class="detail" :aria-label="current?.number">
        <div v-if="current" class="open" :class="{ compared: similar.length }">
          <p v-if="refusal" class="notice late" role="alert"><strong>{{ t.returned }}</strong> {{ errorMessage(refusal.problem) }}</p>
          <p v-if="isGone" class="notice" role="status">{{ t.gone(current.number) }}</p>
          <Colleague v-else :id="current.case_id" :key="current.case_id" />
          <ReportDetails :item="current" :names="names" :opened="caseDetails.get(current.case_id)" />
          <SimilarCases v-if="similar.length" v-model="marked" :cases="similar" :opened="caseDetails" :selected="selected.size" @merge="mergeIntoSimilar" />
          <ConfidentialityPanel :id="current.case_id" ref="confidentiality" :key="`of ${current.case_id}`" :view="view" />
        </div>
        <div v-else-if="page && filterCount" class="done"><h2>{{ t.noneMatches }}</h2></div>
        <div v-else-if="page && !page.next_cursor" class="done"><h2>{{ t.allDone }}</h2><p class="soft">{{ t.allDoneHow }}</p></div>

        <DecisionBar
          v-if="current"
          :suggestions="suggestions"
          :names="names"
          :selected="selected.size"
          :can-split="canSplit"
          :can-ask="canAsk"
          :lead="lead?.name ?? ''"
          @choose-lead="choosingLead = true"
          @classify="classify"
          @choose="choosing = true"
          @merge="merge"
          @find-main="finding = true"
          @ask="questioning = true"
          @split="splitting = true"
          @refuse="refusing = true"
          @clear="selected.clear()"
        />
      </section>
    </div>

    <p class="told" role="status"><template v-if="undeliveredKeys.size">{{ t.sendingLater(undeliveredKeys.size) }}</template><template v-else-if="notice">{{ notice }} {{ waiting.size > 1 ? t.stillSending(waiting.size) : '' }} <a v-if="merged?.notice === notice" :href="`/cases/${merged.into}`">{{ t.openMain }}</a> <button v-if="waiting.size" type="button" @click="takeBack">{{ t.undo }} <KeyCap of="z" /></button></template><button v-else-if="refusals.size" type="button" @click="choose(items[0]?.case_id)">{{ t.cameBack(refusals.size) }}</button></p>

    <Sheet v-model="choosing" :title="t.choose"><Finder :items="offered" :label="t.category" :likely="typed => likelyCategories(typed, offeredKinds)" @chosen="classify($event.key)" /></Sheet>
    <Sheet v-model="choosingLead" :title="t.chooseLead"><Finder :items="leads" :label="ofTable.columns.department" @chosen="chooseLead" /></Sheet>
    <Sheet v-model="refusing" :title="t.refuse"><RefusalForm @refuse="take('refusal', $event, t.done.refusal())" /></Sheet>
    <Sheet v-model="questioning" :title="t.ask"><QuestionForm :about="targets[0]?.case_id ?? ''" @ask="take('question', { question: $event }, t.done.question())" /></Sheet>
    <Sheet v-model="finding" :title="t.findMain"><MainCaseForm v-if="targets[0]" :except="targets[0].case_id" @merge="mergeInto($event, $event, targets)" /></Sheet>
    <Sheet :model-value="!!doubted" :title="t.merge" @update:model-value="doubted = undefined">
      <MergeWarnings v-if="doubted" :why="doubted.why" :left-out="doubted.leftOut" :merged="doubted.merged" @merge="doubted.merge()" />
    </Sheet>
    <Sheet :model-value="!!previewed" :title="t.mergeSelected" @update:model-value="previewed = undefined">
      <MergeSelection v-if="previewed" :reports="previewed" :name-of="code => named(names, code)" @merge="sendMerge" />
    </Sheet>
    <Sheet v-model="splitting" :title="t.split">
      <blockquote>{{ current?.text }}</blockquote>
      <ActionForm v-if="view" :view="view" step="split" @done="finishSplit" @cancel="splitting = false" />
    </Sheet>
  </Frame>
</template>

<style scoped>
.triage {
  display: grid;
  height: 100%;
  grid-template: 'first first' auto 'list ahead' auto 'list detail' minmax(0, 1fr) / clamp(15rem, 28vw, 25rem) minmax(0, 1fr);
}
.first {
  grid-area: first;
}
.ahead {
  grid-area: ahead;
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
}
.narrowing {
  display: grid;
  gap: var(--gap-1);
  padding: 0 var(--gap-2) var(--gap-2) var(--gap-4);
  grid-template-columns: minmax(0, 1fr) auto;
}
.narrowing .whole {
  grid-column: 1 / -1;
}
.narrowing .button {
  padding: 0 var(--gap-2);
}
.rules {
  display: flex;
  margin: var(--gap-2);
}
.list {
  grid-area: list;
  min-height: 0;
  overflow: auto;
  border-right: 1px solid var(--line);
}
.list header {
  position: sticky;
  top: 0;
  z-index: 1;
  display: flex;
  align-items: center;
  min-height: 3rem;
  padding: 0 var(--gap-2) 0 var(--gap-4);
  background: var(--ground);
}
.list h2 {
  flex: 1;
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}
.list header .button {
  gap: var(--gap-1);
  padding: 0 var(--gap-1);
}
.detail {
  grid-area: detail;
  display: grid;
  min-height: 0;
  background: var(--paper);
  grid-template-rows: minmax(0, 1fr) auto;
}
.open {
  display: grid;
  align-content: start;
  gap: var(--gap-6);
  overflow: auto;
  padding: var(--gap-6) var(--gap-8);
}
.notice {
  padding: var(--gap-2) var(--gap-4);
  border-radius: var(--round);
  background: var(--lantern-pale);
  color: var(--lantern);
}
.notice.late {
  background: var(--seal-pale);
  color: var(--seal);
}
blockquote {
  margin: var(--gap-3) 0;
  padding-left: var(--gap-3);
  border-left: 3px solid var(--line);
}
.done {
  display: grid;
  align-content: center;
  gap: var(--gap-2);
  text-align: center;
}
.told {
  position: fixed;
  right: var(--gap-6);
  bottom: 6.5rem;
  max-width: 28rem;
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
  box-shadow: var(--lift);
}
.told:empty {
  display: none;
}
.told a,
.told button {
  margin-left: var(--gap-3);
  padding: 0;
  border: 0;
  background: none;
  color: inherit;
  font-weight: 650;
  text-decoration: underline;
  cursor: pointer;
}
@media (min-width: 80rem) {
  .compared {
    gap: var(--gap-8);
    grid-template-columns: minmax(0, 1fr) 19rem;
  }
  .compared .notice {
    grid-column: 1 / -1;
  }
}
/* The page itself scrolls; what is used all the time stays. */
@media (max-width: 59.99rem) {
  .list {
    position: sticky;
    top: 0;
    height: 100vh;
  }
}
@media (max-width: 47.99rem) {
  .triage {
    height: auto;
    grid-template: 'first' auto 'ahead' auto 'list' auto 'detail' auto / minmax(0, 1fr);
  }
  .list {
    position: static;
    height: 40vh;
    border-right: 0;
    border-bottom: 1px solid var(--line);
  }
  .open {
    padding-inline: var(--gap-4);
  }
}
</style>
