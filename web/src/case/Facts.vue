<script setup lang="ts">
import { MINUTE_MS } from '../time/clock'
import { computed } from 'vue'
import type { CaseView, OrderView } from '../api/types'
import { mapLink } from '../map/link'
import OnMap from '../map/OnMap.vue'
import { wide } from '../router/router'
import { hasRole } from '../session/session'
import { formatDateTime } from '../time/format'
import { words } from '../words/words'
import { earlierCityDeadline } from './cityDeadline'
import type { Names } from './names'
import { t } from './words'

/** Where it is, what kind of matter, and who has it. Without `view`, another department has the case now. */
const props = defineProps<{ view: CaseView | null; about: CaseView | OrderView; names: Names; isToDo?: boolean }>()

/** A report that has waited on a phone for longer also says when it was made. */
const NOTABLE_WAIT_MS = 5 * MINUTE_MS

const cityDue = computed(() => props.view && !hasRole('resident') && earlierCityDeadline(props.view))
const facts = computed(() => {
  const { view, about, names } = props
  const at = 'reported_at' in about ? about.reported_at : about.offered_at
  const waited = view?.channel === 'app' && Date.parse(at) - Date.parse(view.occurred_at) > NOTABLE_WAIT_MS
  const ticket = view?.city_ticket
  const changes = (ticket?.changes ?? []).map(each =>
    t.cityDeadlineChanged(formatDateTime(each.at), each.was_due_at && formatDateTime(each.was_due_at)),
  )
  const made = waited && t.madeAt(formatDateTime(view.occurred_at))
  // Whoever chooses to be anonymous gets a confidential report; other callers just left no number.
  const nameless = view?.anonymous && (view.confidential ? t.anonymous : t.noContact)
  const how = view && [formatDateTime(at), t.channels[view.channel], made, nameless]
  const address =
    view?.address === null && (hasRole('inspector') || hasRole('archivist')) ? t.addressWithheld : view?.address
  return [
    [words.where, [names.place(about.grid, at), address].filter(Boolean).join(' ')],
    [words.category, about.category && names.category(about.category, at)],
    [t.lead, view?.lead && names.department(view.lead, view.updated_at)],
    [t.reported, how?.filter(Boolean).join(' · ')],
    [words.number, about.number],
    [
      t.cityTicket,
      ticket &&
        [
          ticket.number,
          ...(ticket.former_numbers ?? []).map(t.formerTicket),
          ticket.urgency && t.cityUrgency(ticket.urgency),
          ticket.due_at && words.dueBy(formatDateTime(ticket.due_at)),
          ...changes,
        ]
          .filter(Boolean)
          .join(' · '),
    ],
  ].filter(([, value]) => value)
})
</script>

<template>
  <section>
    <p v-if="cityDue" class="fault">{{ t.cityDueFirst(formatDateTime(cityDue)) }}</p>
    <dl>
      <div v-for="[name, value] in facts" :key="name!"><dt>{{ name }}</dt><dd>{{ value }}</dd></div>
    </dl>
    <p v-if="isToDo && view && !view.address && !view.decision">
      {{ view.answer || view.additions?.length ? t.placeMayBeAdded : t.noAddress }}
      {{ view.anonymous || view.confidential ? t.askTheCentre : t.askTheReporter }}
    </p>
    <p v-if="view?.supporters" class="soft">{{ t.supporters(view.supporters) }}</p>
    <p v-if="isToDo && view?.point && !wide.matches"><a :href="mapLink(view.point)" target="_blank" rel="noreferrer">{{ t.openMap }}</a></p>
    <OnMap v-if="view" :point="view.point" :grid="view.grid"><p v-if="!view.point" class="soft">{{ t.gridOnly }}</p></OnMap>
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
dd {
  overflow-wrap: anywhere;
}
</style>
