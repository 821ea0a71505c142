<script setup lang="ts">
import { Headset } from '@lucide/vue'
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import type { TicketCase } from '../../api/types'
import { t } from '../../case/tickets/words'
import { t as flowWords } from '../imports/flow/words'
import { inOneLanguage } from '../../district/title'
import AppForm from '../../forms/AppForm.vue'
import { useForm } from '../../forms/form'
import TextField from '../../forms/TextField.vue'
import { canDownload } from '../../lib/capabilities'
import { hasRole } from '../../session/session'
import { localDay } from '../../time/calendar'
import { isPast } from '../../time/clock'
import { formatDateTime } from '../../time/format'
import { certaintyIfDanger, dangersFirst } from '../../ui/danger/certainty'
import DangerLabel from '../../ui/danger/DangerLabel.vue'
import ItemRow from '../../ui/ItemRow.vue'
import PageLayout from '../../ui/layout/PageLayout.vue'
import PageSection from '../../ui/layout/PageSection.vue'
import Listing from '../../ui/Listing.vue'
import { named, words } from '../../words/words'
import Frame from '../Frame.vue'
import { downloadResultsForDay } from './importer'
import ResultsNotice from './ResultsNotice.vue'
import SheetImport from './SheetImport.vue'
import { t as deskWords } from './words'

// Tickets from the city's 12345 platform: import them, export results, and list those still open.

const openTicketsQuery = useQuery(() => '/city-tickets')
const awaitingReply = computed(() => openTicketsQuery.data.value?.awaiting_reply ?? [])
/** Each ticket is listed once, in the first group that it matches. */
const groups = computed(() => {
  const { items = [], due_today: today = [] } = openTicketsQuery.data.value ?? {}
  const listed = new Set<string>()
  const all = [
    { heading: deskWords.dueToday, tickets: today },
    { heading: deskWords.awaitingReply, tickets: awaitingReply.value },
    { heading: t.waiting, tickets: items },
  ].map(({ heading, tickets }) => {
    const own = tickets.filter(({ ticket }) => !listed.has(ticket))
    for (const { ticket } of own) listed.add(ticket)
    return { heading, tickets: own.sort(dangersFirst) }
  })
  return listed.size ? all.filter(({ tickets }) => tickets.length) : all.slice(-1)
})
const isReplied = (ticket: TicketCase): boolean => !!openTicketsQuery.data.value?.replied?.includes(ticket.case_id)
const WITH_OUTCOME = ['answered', 'checked', 'closed', 'archived', 'refused', 'cancelled']
const listMarks = (ticket: TicketCase) => [
  !!ticket.returns?.times && deskWords.reworked(ticket.returns.times),
  isReplied(ticket) && (WITH_OUTCOME.includes(ticket.state) ? deskWords.replied : deskWords.progressReplied),
  awaitingReply.value.some(each => each.case_id === ticket.case_id) && deskWords.replyWaits,
]
const describeState = ({ state, lead }: TicketCase): string =>
  [words.states[state], lead && named(openTicketsQuery.data.value?.names, lead)].filter(Boolean).join(' · ')
const formatDeadline = (dueAt: string) => (isPast(dueAt) ? t.wasDue : t.dueBy)(formatDateTime(dueAt))
const form = useForm({ draft: false, initial: { day: localDay() }, keepValues: true })
</script>

<template>
  <Frame :title="t.title">
    <PageLayout :heading="t.title">
      <SheetImport v-if="hasRole('hotline')" kind="tickets" @imported="openTicketsQuery.refresh">
        <template #beforeDownload><ResultsNotice :unconfirmed="awaitingReply.length" /></template>
      </SheetImport>
      <details v-if="hasRole('hotline')" class="fold">
        <summary>{{ t.withoutFile }}</summary>
        <ResultsNotice :unconfirmed="awaitingReply.length" />
        <AppForm
          v-if="canDownload"
          class="inline"
          :form="form"
          :action="() => downloadResultsForDay(form.values.day)"
          :submit-label="form.busy ? flowWords.working : t.resultsOfDay"
          secondary
        >
          <TextField
            id="imported-on"
            v-model="form.values.day"
            :label="t.importedOn"
            type="date"
            :max="localDay()"
            required
          />
        </AppForm>
        <p v-else class="soft">{{ t.downloadInBrowser }}</p>
      </details>
      <PageSection v-for="{ heading, tickets } in groups" :key="heading" :heading="heading">
        <Listing :query="openTicketsQuery" :empty="!tickets.length" :empty-text="t.noneWaiting">
          <ul class="item-rows">
            <li v-for="ticket in tickets" :key="ticket.case_id">
              <ItemRow
                :icon="Headset"
                :to="`/cases/${ticket.case_id}`"
                :title="inOneLanguage(ticket.headline ?? '') || ticket.number"
                :facts="[...listMarks(ticket), describeState(ticket), ticket.ticket, ticket.urgency]"
                :due="ticket.due_at && !isReplied(ticket) ? formatDeadline(ticket.due_at) : undefined"
                :due-tone="isPast(ticket.due_at) ? 'late' : undefined"
              >
                <DangerLabel :certainty="certaintyIfDanger(ticket)" />
              </ItemRow>
            </li>
          </ul>
        </Listing>
      </PageSection>
    </PageLayout>
  </Frame>
</template>

<style scoped>
form {
  max-width: 32rem;
}
</style>
