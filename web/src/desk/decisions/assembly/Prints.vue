<script setup lang="ts">
import { computed } from 'vue'
import type { AssemblyRecord, AssemblyView } from '../../../api/types'
import { t } from '../../../decisions/assembly/words'
import Letterhead from '../../../district/Letterhead.vue'
import Closing from '../../../print/Closing.vue'
import Issuer from '../../../print/Issuer.vue'
import PrintOut from '../../../print/PrintOut.vue'
import { formatTime } from '../../../time/format'
import type { Names } from './names'
import { attendance, origin, outcome } from './sentences'

/** What an assembly needs on paper: notice, sign-in sheet, minutes and result. */
const props = defineProps<{ assembly: AssemblyView; record: AssemblyRecord; names: Names }>()
/** Lines for those who are not listed; they fill one page. */
const BLANK_LINES = 16

const when = (at: string): string => `${t.day(at)} ${formatTime(at)}`
const where = computed(() =>
  t.whenWhere(when(props.assembly.opened_at ?? props.assembly.held_at), props.assembly.venue),
)
const isIn = (...states: string[]): boolean => states.includes(props.assembly.state)
const here = computed(() => new Set(props.record.signed_in))
const members = computed(() => props.record.members.map(each => each.person_id))
const listed = computed(() => (members.value.length ? members.value : props.record.signed_in))
const blank = computed(() =>
  members.value.length ? Math.max(0, props.assembly.counts.m! - members.value.length) : BLANK_LINES,
)
const absent = computed(() => members.value.filter(each => !here.value.has(each)))
const minutes = computed(() => props.record.minutes[props.record.minutes.length - 1])
const page = computed(() => `/public/assemblies/${props.assembly.assembly_id}`)
</script>

<template>
  <div class="buttons">
    <PrintOut v-if="isIn('convened')" :label="t.printNotice">
      <section>
        <Letterhead />
        <h1>{{ t.noticeOf(assembly.title) }}</h1>
        <p>{{ where }}</p>
        <p>{{ attendance(assembly) }} {{ origin(assembly) }}</p>
        <p v-for="(each, at) in assembly.agenda" :key="at">{{ t.numbered(at + 1, each.question) }}</p>
        <Closing :to="page" :community="assembly.community">{{ t.scanNotice }}</Closing>
      </section>
    </PrintOut>
    <PrintOut v-if="!isIn('adjourned', 'cancelled')" :label="t.printSheet" :prepare="names.load" numbered>
      <section>
        <Letterhead />
        <h1>{{ t.sheetOf(assembly.title) }}</h1>
        <p>{{ where }}</p>
        <table>
          <thead><tr><th>{{ t.columns.number }}</th><th class="wide">{{ t.columns.name }}</th><th class="home">{{ t.columns.home }}</th><th class="short">{{ t.columns.signedIn }}</th><th class="wide">{{ t.columns.signature }}</th></tr></thead>
          <tbody>
            <tr v-for="(each, at) in listed" :key="each"><td>{{ at + 1 }}</td><td>{{ names.name(each) }}</td><td>{{ names.home(each) }}</td><td>{{ here.has(each) ? t.yes : '' }}</td><td /></tr>
            <tr v-for="line in blank" :key="line"><td>{{ listed.length + line }}</td><td /><td /><td /><td /></tr>
          </tbody>
        </table>
        <Issuer :community="assembly.community" />
      </section>
    </PrintOut>
    <PrintOut v-if="isIn('open', 'closed', 'published', 'certified')" :label="t.printMinutes" :prepare="names.load" numbered>
      <section class="record">
        <Letterhead />
        <h1>{{ t.minutesOf(assembly.title) }}</h1>
        <p>{{ where }}</p>
        <p>{{ attendance(assembly) }} {{ origin(assembly) }}</p>
        <template v-if="here.size">
          <p>{{ t.signedIn(record.signed_in.map(names.name)) }}</p>
          <p v-if="absent.length">{{ t.notSignedIn(absent.map(names.name)) }}</p>
        </template>
        <p v-if="minutes">{{ minutes.text }}</p>
        <template v-for="(each, at) in assembly.agenda" :key="at">
          <p class="point"><strong>{{ t.numbered(at + 1, each.question) }}</strong></p>
          <p v-for="(line, place) in outcome(assembly, each)" :key="place">{{ line }}</p>
        </template>
        <p v-if="minutes && record.minutes.length > 1">{{ t.minutesCorrected(when(minutes.written_at)) }}</p>
        <p class="signatures">{{ t.signatures }}</p>
        <Issuer :community="assembly.community" />
      </section>
    </PrintOut>
    <PrintOut v-if="isIn('published', 'certified')" :label="t.printResult" numbered>
      <section>
        <Letterhead />
        <h1>{{ t.resultOf(assembly.title) }}</h1>
        <p>{{ where }}</p>
        <p>{{ attendance(assembly) }} {{ origin(assembly) }}</p>
        <template v-for="(each, at) in assembly.agenda" :key="at">
          <p class="point"><strong>{{ t.numbered(at + 1, each.question) }}</strong></p>
          <p v-for="(line, place) in outcome(assembly, each)" :key="place">{{ line }}</p>
        </template>
        <Closing :to="page" :community="assembly.community">{{ assembly.state === 'certified' ? t.isCertified : t.objectUntil(when(assembly.certifiable_from!)) }}</Closing>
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
