<script setup lang="ts">
import { stateName } from '../../district/procedures/words'
import { nameOf, words } from '../../words/words'
import AfterSealing from '../erasure/AfterSealing.vue'
import { orderStateName } from '../orderState'
import { formatScore } from '../timeline'
import { t as caseWords } from '../words'
import { formatTimestamp, describePunctuality, type Dossier } from './dossier'
import { t } from './words'

/** The content of a downloaded dossier. */
const props = defineProps<{ dossier: Dossier }>()
const { view, names, lines, orders, deadlines, notes, files, seal, district } = props.dossier

const withheld = view.withheld_parts ?? {}
const lacksFiles = withheld.report || withheld.later_words || withheld.papers || withheld.result
const reportedAt = view.reported_at
const missingScore = withheld.score ? t.withheld : t.noScore
const facts = [
  [words.number, view.number],
  [t.state, stateName(view)],
  [caseWords.reported, [formatTimestamp(reportedAt), caseWords.channels[view.channel]].filter(Boolean).join(' · ')],
  [
    words.where,
    props.dossier.area ?? [names.place(view.grid, reportedAt), view.address ?? t.noAddress].filter(Boolean).join(' '),
  ],
  [words.category, view.category && names.category(view.category, reportedAt)],
  [caseWords.lead, view.lead && names.department(view.lead, view.updated_at)],
  [t.coHandlers, view.co_handlers.map(code => names.department(code, view.updated_at)).join(' · ')],
  [t.closure, view.closure && !view.score ? caseWords.closures[view.closure] : ''],
  [t.score, view.score ? formatScore(view.score) : missingScore],
  [t.merged, view.merged?.map(({ number }) => number).join(' · ')],
].filter(([, value]) => value)
</script>

<template>
  <main>
    <p v-if="district.code">{{ nameOf(district) }}</p>
    <h1>{{ t.title(view.number) }}</h1>
    <p>{{ t.made(formatTimestamp(dossier.at), dossier.by) }}</p>
    <table>
      <tbody>
        <tr v-for="[name, value] in facts" :key="name!">
          <th scope="row">{{ name }}</th>
          <td>{{ value }}</td>
        </tr>
      </tbody>
    </table>
    <template v-if="view.withheld_parts">
      <h2>{{ t.withheldParts }}</h2>
      <p>{{ t.withheldHow }}</p>
      <p v-for="(role, part) in withheld" :key="part">
        {{
          t.readBy(t.parts[part] ?? '', role === 'inspector' ? t.inspectorExports : t.ask(caseWords.roles[role] ?? ''))
        }}
      </p>
    </template>
    <h2>{{ t.report }}</h2>
    <p v-if="view.withheld && !view.text">{{ t.withheld }}</p>
    <p v-else-if="view.confidential">
      <strong>{{ view.withheld ? t.redacted : t.confidential }}</strong>
    </p>
    <p>{{ view.text }}</p>
    <h2>{{ caseWords.story }}</h2>
    <table>
      <thead>
        <tr>
          <th scope="col" class="narrow">{{ t.when }}</th>
          <th scope="col" class="narrow">{{ t.who }}</th>
          <th scope="col">{{ t.what }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="line in lines" :key="line.key">
          <td>{{ formatTimestamp(line.at) }}</td>
          <td>{{ line.who || caseWords.roles.system }}</td>
          <td>
            <p>
              <strong>{{ line.title }}</strong>
              {{ ['', ...(line.isUnused ? [caseWords.unused] : []), ...line.facts].join(' · ') }}
            </p>
            <p v-for="({ label, text }, index) in line.quotes" :key="index">{{ label }}{{ text }}</p>
            <p v-if="line.link">{{ line.link.text }}</p>
          </td>
        </tr>
      </tbody>
    </table>
    <template v-if="orders.length">
      <h2>{{ caseWords.orders }}</h2>
      <table>
        <thead>
          <tr>
            <th scope="col" class="narrow">{{ t.offered }}</th>
            <th scope="col" class="narrow">{{ t.department }}</th>
            <th scope="col">{{ caseWords.deadlines }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="order in orders" :key="order.order_id">
            <td>{{ formatTimestamp(order.offered_at) }}</td>
            <td>{{ names.department(order.department, order.offered_at) }} · {{ orderStateName(order) }}</td>
            <td>
              <p
                v-for="(deadline, index) in deadlines.filter(({ order_id: id }) => id === order.order_id)"
                :key="index"
              >
                {{ formatTimestamp(deadline.due_at) }} · {{ caseWords.reasons[deadline.reason] }} ·
                {{ names.department(deadline.party, deadline.recorded_at) }}
                <template v-if="deadline.provisional">· {{ caseWords.provisionalShort }}</template>
              </p>
              <strong>{{ describePunctuality(order, dossier) }}</strong>
            </td>
          </tr>
        </tbody>
      </table>
    </template>
    <h2>{{ caseWords.notes }}</h2>
    <p v-if="!notes">{{ t.withoutNotes }}</p>
    <p v-else-if="view.withheld">{{ t.notesWithheld }}</p>
    <p v-else-if="!notes.length">{{ t.noNotes }}</p>
    <table v-if="notes?.length">
      <tbody>
        <tr v-for="note in notes" :key="note.note_id">
          <td class="narrow">{{ formatTimestamp(note.at) }}</td>
          <td class="narrow">{{ note.by_name ?? caseWords.left }}</td>
          <td>
            <p>{{ note.text }}</p>
          </td>
        </tr>
      </tbody>
    </table>
    <h2>{{ t.evidence }}</h2>
    <p v-if="lacksFiles">{{ files.length ? t.filesWithheld : t.withheld }}</p>
    <p v-else-if="!files.length">{{ t.noEvidence }}</p>
    <figure v-for="({ label, file, content }, index) in files" :key="index">
      <figcaption>
        <strong>{{ label }}</strong>
        <br />
        <code>{{ t.hash(file.sha256) }}</code>
      </figcaption>
      <p v-if="!content">{{ file.deleted_at ? t.expired : t.lost }}</p>
      <img v-else-if="file.kind === 'photo'" :src="content" :alt="label" />
      <a v-else :href="content" :download="`${view.number}-${index + 1}`">{{ t.saveFile }}</a>
    </figure>
    <h2>{{ caseWords.seal }}</h2>
    <template v-if="seal">
      <p>{{ caseWords.sealed(formatTimestamp(seal.sealed_at), seal.commitments.length) }}</p>
      <p>
        <strong>{{ seal.seal }}</strong>
      </p>
      <AfterSealing :seal="seal" />
      <p>{{ caseWords.sealHow }} {{ caseWords.sealPublic }}</p>
      <p>{{ t.sealedText }}</p>
      <p>
        <code>{{ JSON.stringify({ case_id: seal.case_id, commitments: seal.commitments, number: seal.number }) }}</code>
      </p>
    </template>
    <p v-else>{{ t.notSealed }}</p>
  </main>
</template>
