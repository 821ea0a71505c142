<script setup lang="ts">
import { computed } from 'vue'
import type { CaseView, OrderView } from '../api/types'
import { UNKNOWN_PLACE } from '../district/placeLabel'
import { mapLink } from '../map/link'
import OnMap from '../map/OnMap.vue'
import { wideScreen } from '../router/router'
import { hasRole } from '../session/session'
import { MINUTE_MS } from '../time/clock'
import { formatDateTime } from '../time/format'
import { words } from '../words/words'
import type { Names } from './names'
import { wayWords } from './way/words'
import { t } from './words'

/** Shows a case's place, category and department. `view` is null once the case has moved to another department. */
const props = defineProps<{
  view: CaseView | null
  subject: CaseView | OrderView
  names: Names
  isWorkOpen?: boolean
  /** True in the side rail at a desk, where the page's heading already shows the number. */
  isInRail?: boolean
  placeLink?: string | undefined
}>()

/** A missed check-in has its address on the watch's card. */
const isWatchAlarm = ({ traits }: CaseView): boolean => !!traits?.purposes?.includes('watch_alarm')
/** A report that was queued offline for longer than this also shows when it was written. */
const NOTABLE_WAIT_MS = 5 * MINUTE_MS

function describeTicket(ticket: NonNullable<CaseView['city_ticket']>): string {
  const parts = [
    ticket.number,
    ...(ticket.former_numbers ?? []).map(t.formerTicket),
    ticket.urgency && t.cityUrgency(ticket.urgency),
    ticket.due_at && words.dueBy(formatDateTime(ticket.due_at)),
    ...(ticket.changes ?? []).map(change =>
      t.cityDeadlineChanged(formatDateTime(change.at), change.was_due_at && formatDateTime(change.was_due_at)),
    ),
  ]
  return parts.filter(Boolean).join(' · ')
}

const isIncident = () => props.view?.incident_id === props.subject.case_id
const hasOnlySuggestedPlace = () => props.subject.grid === UNKNOWN_PLACE && !!props.view?.mention && !props.view.address
/** Whether to list the place here. An incident's area and a place suggested by the text are shown elsewhere. */
const hasPlace = computed(() => !isIncident() && !hasOnlySuggestedPlace())

/** A labelled fact. Lines after the first are shown less prominently. */
interface Fact {
  name: string
  lines: (string | false | null | undefined)[]
  link?: string | undefined
}
const facts = computed(() => {
  const { view, subject, names, isInRail } = props
  const at = 'reported_at' in subject ? subject.reported_at : subject.offered_at
  const wasQueued = view?.channel === 'app' && Date.parse(at) - Date.parse(view.occurred_at) > NOTABLE_WAIT_MS
  const writtenAt = wasQueued && t.madeAt(formatDateTime(view.occurred_at))
  // Whoever chooses to be anonymous gets a confidential report; other callers just left no number.
  const anonymityNote = view?.anonymous && (view.confidential ? t.anonymous : t.noContact)
  const ticket = view?.city_ticket
  const source = view ? [ticket?.source || t.channels[view.channel], writtenAt, anonymityNote] : []
  const isAddressWithheld = view?.address === null && (hasRole('inspector') || hasRole('archivist'))
  const placeName = names.place(subject.grid, at)
  const place = view?.mention?.code === subject.grid ? t.unconfirmedPlace(placeName) : placeName
  const grid = hasPlace.value && place
  const address = hasPlace.value && view?.address
  const note = hasPlace.value && isAddressWithheld && t.addressWithheld
  const all: Fact[] = [
    isInRail
      ? { name: t.place, lines: [address, grid, note], link: address ? props.placeLink : undefined }
      : { name: words.where, lines: [[grid, address, note].filter(Boolean).join(' ')] },
    { name: words.category, lines: [subject.category && names.category(subject.category, at)] },
    {
      name: wayWords.handling,
      lines: subject.written ? [wayWords.written, props.isWorkOpen && wayWords.writtenHow] : [],
    },
    { name: t.lead, lines: [view?.lead && names.department(view.lead, view.updated_at)] },
    isInRail
      ? { name: t.source, lines: source }
      : { name: t.reported, lines: [[view && formatDateTime(at), ...source].filter(Boolean).join(' · ')] },
    { name: words.number, lines: [!isInRail && subject.number] },
    { name: t.cityTicket, lines: [ticket && describeTicket(ticket)] },
    { name: t.cityReceived, lines: [ticket?.received_at && formatDateTime(ticket.received_at)] },
    { name: t.cityKind, lines: [ticket?.kind] },
  ]
  return all.map(fact => ({ ...fact, lines: fact.lines.filter(Boolean) })).filter(({ lines }) => lines.length)
})
</script>

<template>
  <section :class="{ 'in-rail': isInRail }">
    <dl>
      <div
        v-for="{ name, lines: [first, ...others], link } in facts"
        :key="name"
        :class="{ number: name === words.number }"
      >
        <dt>{{ name }}</dt>
        <dd>
          <a v-if="link" :href="link">{{ first }}</a>
          <template v-else>{{ first }}</template>
          <p v-for="(line, index) in others" :key="index" class="soft">{{ line }}</p>
        </dd>
      </div>
    </dl>
    <p
      v-if="
        isWorkOpen && !subject.written && hasPlace && view && !view.address && !view.decision && !isWatchAlarm(view)
      "
    >
      <template v-if="view.withheld_parts?.place">{{ t.placeWithheld }}</template>
      <template v-else>{{ view.answer || view.additions?.length ? t.placeMayBeAdded : t.noAddress }}</template>
      {{ view.anonymous || view.confidential ? t.askTheCentre : t.askTheReporter }}
    </p>
    <p v-if="view?.supporters" class="soft">{{ t.supporters(view.supporters) }}</p>
    <p v-if="isWorkOpen && view?.point && !wideScreen.matches">
      <a :href="mapLink(view.point)" target="_blank" rel="noreferrer">{{ t.openMap }}</a>
    </p>
    <OnMap v-if="view && hasPlace" :point="view.point" :grid="view.grid" :stays-open="isInRail">
      <p v-if="!view.point" class="soft">{{ view.withheld_parts?.place ? t.pointWithheld : t.gridOnly }}</p>
    </OnMap>
  </section>
</template>

<style scoped>
section,
dl {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: minmax(0, 1fr);
}
dl div {
  display: flex;
  gap: var(--gap-3);
}
dt {
  flex: none;
  min-width: 4em;
  color: var(--ink-soft);
}
dt:lang(en) {
  min-width: 5.5em;
}
.in-rail dl div {
  align-items: baseline;
}
.in-rail dt {
  font-size: var(--size-s);
}
.in-rail dt:lang(zh) {
  width: 4em;
  min-width: 0;
}
dd {
  overflow-wrap: anywhere;
}
</style>
