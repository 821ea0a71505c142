<script setup lang="ts">
import { computed } from 'vue'
import type { AssemblyRecord, AssemblyView } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import Letterhead from '../../../district/Letterhead.vue'
import Closing from '../../../print/Closing.vue'
import Issuer from '../../../print/Issuer.vue'
import PrintOut from '../../../print/PrintOut.vue'
import { formatFullDateTime } from '../../../time/format'
import type { Names } from './names'
import { describeAttendance, describeCountSource, describeOutcome } from './sentences'

/** Print buttons for the notice, sign-in sheet, minutes and result. */
const props = defineProps<{ assembly: AssemblyView; record: AssemblyRecord; names: Names }>()
/** Enough empty rows to fill one page of the sign-in sheet. */
const BLANK_LINES = 16

const timeAndVenue = computed(() =>
  t.whenWhere(formatFullDateTime(props.assembly.opened_at ?? props.assembly.held_at), props.assembly.venue),
)
const hasState = (...states: string[]): boolean => states.includes(props.assembly.state)
const signedInIds = computed(() => new Set(props.record.signed_in))
const memberIds = computed(() => props.record.members.map(each => each.person_id))
/** The registered members or, without a register, those who have signed in. */
const listedIds = computed(() => (memberIds.value.length ? memberIds.value : props.record.signed_in))
/** One row for each member who is counted (`counts.m`) but not registered; without a register, a whole page. */
const blankRowCount = computed(() =>
  memberIds.value.length ? Math.max(0, props.assembly.counts.m! - memberIds.value.length) : BLANK_LINES,
)
const absentIds = computed(() => memberIds.value.filter(each => !signedInIds.value.has(each)))
const latestMinutes = computed(() => props.record.minutes[props.record.minutes.length - 1])
const publicUrl = computed(() => `/public/assemblies/${props.assembly.assembly_id}`)
</script>

<template>
  <div class="wrap">
    <PrintOut v-if="hasState('convened')" :label="t.printNotice">
      <section>
        <Letterhead />
        <h1>{{ t.noticeOf(assembly.title) }}</h1>
        <p>{{ timeAndVenue }}</p>
        <p>{{ describeAttendance(assembly) }} {{ describeCountSource(assembly) }}</p>
        <p v-for="(point, index) in assembly.agenda" :key="index">{{ t.numbered(index + 1, point.question) }}</p>
        <Closing :to="publicUrl" :community="assembly.community">{{ t.scanNotice }}</Closing>
      </section>
    </PrintOut>
    <PrintOut v-if="!hasState('adjourned', 'cancelled')" :label="t.printSheet" :prepare="names.load" numbered>
      <section>
        <Letterhead />
        <h1>{{ t.sheetOf(assembly.title) }}</h1>
        <p>{{ timeAndVenue }}</p>
        <table>
          <thead>
            <tr>
              <th>{{ t.columns.number }}</th>
              <th class="wide">{{ t.columns.name }}</th>
              <th class="home">{{ t.columns.home }}</th>
              <th class="short">{{ t.columns.signedIn }}</th>
              <th class="wide">{{ t.columns.signature }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="(personId, index) in listedIds" :key="personId">
              <td>{{ index + 1 }}</td>
              <td>{{ names.name(personId) }}</td>
              <td>{{ names.home(personId) }}</td>
              <td>{{ signedInIds.has(personId) ? t.yes : '' }}</td>
              <td />
            </tr>
            <tr v-for="line in blankRowCount" :key="line">
              <td>{{ listedIds.length + line }}</td>
              <td />
              <td />
              <td />
              <td />
            </tr>
          </tbody>
        </table>
        <Issuer :community="assembly.community" />
      </section>
    </PrintOut>
    <PrintOut
      v-if="hasState('open', 'closed', 'published', 'certified')"
      :label="t.printMinutes"
      :prepare="names.load"
      numbered
    >
      <section class="record">
        <Letterhead />
        <h1>{{ t.minutesOf(assembly.title) }}</h1>
        <p>{{ timeAndVenue }}</p>
        <p>{{ describeAttendance(assembly) }} {{ describeCountSource(assembly) }}</p>
        <template v-if="signedInIds.size">
          <p>{{ t.signedIn(record.signed_in.map(names.name)) }}</p>
          <p v-if="absentIds.length">{{ t.notSignedIn(absentIds.map(names.name)) }}</p>
        </template>
        <p v-if="latestMinutes">{{ latestMinutes.text }}</p>
        <template v-for="(point, index) in assembly.agenda" :key="index">
          <p class="point">
            <strong>{{ t.numbered(index + 1, point.question) }}</strong>
          </p>
          <p v-for="(line, lineIndex) in describeOutcome(assembly, point)" :key="lineIndex">{{ line }}</p>
        </template>
        <p v-if="latestMinutes && record.minutes.length > 1">
          {{ t.minutesCorrected(formatFullDateTime(latestMinutes.written_at)) }}
        </p>
        <p class="signatures">{{ t.signatures }}</p>
        <Issuer :community="assembly.community" />
      </section>
    </PrintOut>
    <PrintOut v-if="hasState('published', 'certified')" :label="t.printResult" numbered>
      <section>
        <Letterhead />
        <h1>{{ t.resultOf(assembly.title) }}</h1>
        <p>{{ timeAndVenue }}</p>
        <p>{{ describeAttendance(assembly) }} {{ describeCountSource(assembly) }}</p>
        <template v-for="(point, index) in assembly.agenda" :key="index">
          <p class="point">
            <strong>{{ t.numbered(index + 1, point.question) }}</strong>
          </p>
          <p v-for="(line, lineIndex) in describeOutcome(assembly, point)" :key="lineIndex">{{ line }}</p>
        </template>
        <Closing :to="publicUrl" :community="assembly.community">
          {{
            assembly.state === 'certified'
              ? t.isCertified
              : t.objectUntil(formatFullDateTime(assembly.certifiable_from!))
          }}
        </Closing>
      </section>
    </PrintOut>
  </div>
</template>

<style scoped>
.wide {
  width: 21%;
}
.home {
  width: 38%;
}
.point {
  break-after: avoid;
  break-inside: avoid;
}
.record > p {
  font-size: 12pt;
}
.short {
  white-space: nowrap;
}
.signatures {
  padding-top: 12mm;
  break-before: avoid;
}
</style>
