<script setup lang="ts">
import { computed, ref } from 'vue'
import { read, refreshAll } from '../../api/answers'
import { url } from '../../api/routes'
import { now } from '../../api/time'
import type { TimelineEntry } from '../../api/types'
import { id } from '../../shell/router'
import { categories, may } from '../../shell/session'
import Listing from '../../ui/Listing.vue'
import DangerNotice from '../../ui/DangerNotice.vue'
import { nameAt } from '../../words/words'
import { useChoice } from '../choice'
import { Origin } from '../../phone/care/origin'
import { caseTitle } from '../../words/title'
import Notice from '../confidential/Notice.vue'
import { withRedaction } from '../confidential/redaction'
import Dangers from '../danger/Dangers.vue'
import { isLiveDanger } from '../../phone/danger'
import Frame from '../Frame.vue'
import Actions from '../forms/Actions.vue'
import { usualStep } from '../forms/form'
import { useNames } from '../names'
import Colleague from '../queue/Colleague.vue'
import Course from './Course.vue'
import { restOf, spanOf, titleOf } from './course'
import Due from './Due.vue'
import Earlier from './Earlier.vue'
import Facts from './Facts.vue'
import Notes from './Notes.vue'
import Orders from './Orders.vue'
import Pictures from './Pictures.vue'
import Seal from './Seal.vue'
import Story from './Story.vue'
import { t } from './words'

/** 案件: everything about one case on one page, which can be sent as a link and printed. */
const of = id.value
const found = read(() => url('/cases/{case_id}', { case_id: of }))
const course = read(() => url('/cases/{case_id}/timeline', { case_id: of })).answer
const ledger = read(() => url('/cases/{case_id}/deadlines', { case_id: of })).answer
const orders = read(() => url('/cases/{case_id}/orders', { case_id: of })).answer
const files = read(() => url('/cases/{case_id}/evidence', { case_id: of })).answer

const { departmentOf, placeOf } = useNames()
/** The step whose form is open, which stays in the address. */
const { chosen, choose } = useChoice()
const step = computed({ get: () => chosen.value, set: choose })
const isActing = computed(() => !!view.value?.actions?.some(action => action.step === step.value))
const done = ref('')

const view = found.answer
const entries = computed(() => course.value?.entries ?? [])
const title = computed(() => (view.value ? titleOf(caseTitle(view.value.text, view.value.category)) : ''))
/** What the heading does not say yet. */
const rest = computed(() => restOf(view.value?.text ?? '', title.value))
const category = computed(() => categories.value.find(({ code }) => code === view.value?.category))
const about = computed(() => {
  const { reported_at: at, community, grid, address } = view.value!
  return [nameAt(category.value, at), placeOf(community, at), placeOf(grid, at), address].filter(Boolean).join(' · ')
})
const span = computed(() => view.value && spanOf(view.value, entries.value, ledger.value?.items ?? []))
const isLate = computed(() => !!span.value && span.value.due < now())

const who = ({ detail, role, at }: TimelineEntry): string =>
  detail.department ? departmentOf(detail.department, at) : (t.roles[role] ?? role)

const NOTICE_MS = 4000
let timer: ReturnType<typeof setTimeout> | undefined

function tell(what: string) {
  done.value = what
  clearTimeout(timer)
  timer = setTimeout(() => (done.value = ''), NOTICE_MS)
}

function recorded() {
  tell(t.recorded)
  refreshAll()
}

/** A browser lets a page write to the clipboard only over TLS, or on the machine itself. */
const canCopy = !!navigator.clipboard
const copyLink = () => navigator.clipboard.writeText(location.origin + location.pathname).then(() => tell(t.copied))
const print = () => window.print()
</script>

<template>
  <Frame :title="title">
    <Dangers v-if="may('dispatcher')" :only="of" />
    <DangerNotice v-else-if="view && isLiveDanger(view)" />
    <Listing :reading="found" :empty="false" nothing="">
      <div v-if="view" class="case">
        <header>
          <p class="soft top">
            {{ t.number(view.number) }}
            <button v-if="canCopy" type="button" class="button plain" @click="copyLink">{{ t.copyLink }}</button>
            <button type="button" class="button plain" @click="print">{{ t.print }}</button>
          </p>
          <h2>{{ title }}</h2>
          <p class="about">{{ about }}</p>
        </header>
        <aside>
          <Due v-if="span" :span="span" :provisional="!!view.provisional" :category="category" />
          <section class="may">
            <h3 v-if="!isActing">{{ t.mayNow }}</h3>
            <p v-if="!isActing && !usualStep(view)" class="soft">{{ view.waits_for ? t.waitsFor(t.roles[view.waits_for] ?? '') : t.nothingLeft }}</p>
            <Colleague v-if="isActing" :id="of" />
            <Actions v-model="step" :view="step === 'redact' ? withRedaction(view) : view" @done="recorded" />
          </section>
          <div class="later">
            <Origin :case-id="view.case_id" :urgent="!!view.danger" />
            <Facts :view="view" :place="placeOf(view.grid, view.reported_at)" />
            <Earlier :of="of" />
          </div>
        </aside>
        <div class="whole">
          <Course :view="view" :entries="entries" :late="isLate" :who="who" />
          <p v-if="rest" class="text">{{ rest }}</p>
          <Notice v-if="view.confidential && (view.text || !view.withheld)" :view="view" />
          <Pictures :files="files?.items ?? []" />
          <Orders :orders="orders?.items ?? []" :ledger="ledger?.items ?? []" :department-of="departmentOf" @done="recorded" />
          <Notes :of="of" />
          <Story v-if="entries.length" :entries="entries" :who="who" />
          <Seal v-if="view.seal" :of="of" />
        </div>
      </div>
    </Listing>
    <p class="told" role="status">{{ done }}</p>
  </Frame>
</template>

<style scoped>
.case {
  display: grid;
  align-items: start;
  gap: var(--gap-8) var(--gap-12);
  min-height: 100%;
  padding: var(--gap-6) var(--gap-4) var(--gap-12);
  background: var(--paper);
}
.top {
  display: flex;
  align-items: center;
  gap: var(--gap-2);
}
.top .button {
  padding: 0 var(--gap-2);
  font-weight: 400;
}
h2 {
  font-size: 1.625rem;
  line-height: 1.3;
  overflow-wrap: anywhere;
}
.about {
  margin-top: var(--gap-2);
  color: var(--ink-soft);
}
aside,
.later,
.whole {
  display: grid;
  gap: var(--gap-8);
  min-width: 0;
}
.case :deep(h3) {
  margin: 0;
  font-size: var(--size-m);
}
.whole :deep(h2) {
  font-size: var(--size-l);
}
.may {
  display: grid;
  gap: var(--gap-3);
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.told {
  position: fixed;
  right: var(--gap-6);
  bottom: var(--gap-6);
  padding: var(--gap-3) var(--gap-4);
  border-radius: var(--round);
  background: var(--ink);
  color: var(--paper);
}
.told:empty {
  display: none;
}
/* What can be done comes first, and what one may want to know last. */
@media (max-width: 59.99rem) {
  aside {
    display: contents;
  }
  .whole {
    order: 1;
  }
  .later {
    order: 2;
  }
}
@media (min-width: 60rem) {
  .case {
    max-width: 88rem;
    margin: 0 auto;
    padding: var(--gap-6) var(--gap-8) var(--gap-12);
    box-shadow: 0 0 0 100vmax var(--paper);
    clip-path: inset(0 -100vmax);
    grid-template: auto 1fr / minmax(0, 1fr) 21rem;
  }
  aside {
    position: sticky;
    top: var(--gap-6);
    grid-area: 1 / 2 / 3;
  }
}
@media print {
  .case {
    display: block;
    padding: 0;
  }
  .case > * {
    margin-bottom: var(--gap-4);
  }
  .top .button,
  .may,
  .told {
    display: none;
  }
}
</style>
