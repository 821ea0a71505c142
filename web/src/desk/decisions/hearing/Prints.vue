<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { HearingView } from '../../../api/types'
import { t as ofPhones } from '../../../decisions/topics/words'
import Letterhead from '../../../district/Letterhead.vue'
import Closing from '../../../print/Closing.vue'
import Issuer from '../../../print/Issuer.vue'
import PrintOut from '../../../print/PrintOut.vue'
import type { Participants } from './participants'
import { dayAndTime, signatureOf, t } from './words'

/** What a hearing needs on paper. Notice and report are for the notice board, and name nobody. */
const props = defineProps<{ hearing: HearingView; people: Participants; reveal: () => Promise<void> }>()
const matter = ref('')
const readMatter = async () => void (matter.value = (await api.get(url('/topics/{topic_id}', props.hearing))).text)
const isAhead = computed(() => ['noticed', 'registration', 'seats_locked', 'check_in'].includes(props.hearing.state))
const meeting = computed(() =>
  t.whenAndWhere(dayAndTime(props.hearing.opened_at ?? props.hearing.held_at!, true), props.hearing.venue),
)
const present = computed(() => props.people.panel.filter(each => each.present))
</script>

<template>
  <div class="wrap">
    <PrintOut v-if="isAhead" :label="t.printNotice" :prepare="readMatter">
      <section>
        <Letterhead />
        <h1>{{ t.noticeOf(hearing.title) }}</h1>
        <p v-if="!hearing.title.includes(matter)">{{ matter }}</p>
        <p><strong>{{ meeting }}</strong></p>
        <p>{{ t.closes(dayAndTime(hearing.registration_until!, true)) }} {{ t.howToRegister }}</p>
        <p>{{ hearing.automatic ? t.seating(hearing.seats) : t.drawing(hearing.seats) }} {{ t.drawnBy(hearing.draw_source) }}</p>
        <p>{{ t.speechLimit(hearing.speech_minutes) }}</p>
        <Closing :to="`/public/hearings/${hearing.hearing_id}`" :community="hearing.community">{{ t.noticedOn(dayAndTime(hearing.noticed_at!, true)) }}</Closing>
      </section>
    </PrintOut>
    <PrintOut v-if="hearing.panel && (isAhead || hearing.state === 'open')" :label="t.printSheet" :prepare="reveal" numbered>
      <section>
        <Letterhead />
        <h1>{{ t.sheetOf(hearing.title) }}</h1>
        <p>{{ meeting }}</p>
        <table>
          <thead><tr><th class="seat">{{ t.askHow }}</th><th>{{ t.name }}</th><th class="capacity">{{ t.capacity }}</th><th class="signature">{{ t.signature }}</th></tr></thead>
          <tbody><tr v-for="each in people.panel" :key="each.registration_id"><td>{{ each.seat }}</td><td>{{ each.name }}</td><td>{{ ofPhones.capacities[each.capacity] }}</td><td /></tr></tbody>
        </table>
        <Issuer :community="hearing.community" />
      </section>
    </PrintOut>
    <PrintOut v-if="people.minutes" :label="t.printMinutes" :prepare="reveal" numbered>
      <section class="record">
        <Letterhead />
        <h1>{{ t.minutesOf(hearing.title) }}</h1>
        <p>{{ meeting }} {{ t.attendance(hearing.present, hearing.panel) }}</p>
        <p>{{ people.minutes.text }}</p>
        <p v-for="each in hearing.opinions" :key="each.opinion_id"><strong>{{ t.opinionOf(each.seat, !!each.after_signing) }}</strong>{{ t.wording(each.text, each.earlier) }}</p>
        <p>{{ t.readFirst }}</p>
        <table>
          <thead><tr><th class="seat">{{ t.askHow }}</th><th>{{ t.name }}</th><th class="signature">{{ t.signature }}</th></tr></thead>
          <tbody><tr v-for="each in present" :key="each.registration_id"><td>{{ each.seat }}</td><td>{{ each.name }}</td><td>{{ signatureOf(each) }}</td></tr></tbody>
        </table>
        <Issuer :community="hearing.community" />
      </section>
    </PrintOut>
    <PrintOut v-if="hearing.report" :label="t.printReport" numbered>
      <section>
        <Letterhead />
        <h1>{{ t.reportOf(hearing.title) }}</h1>
        <p>{{ meeting }} {{ t.attendance(hearing.present, hearing.panel) }} {{ t.signedBy(hearing.signed, hearing.refused_to_sign, hearing.absent_at_signing ?? 0) }}</p>
        <p>{{ hearing.report }}</p>
        <table v-if="hearing.opinions.length">
          <thead><tr><th>{{ t.opinion }}</th><th class="signature">{{ t.answer }}</th></tr></thead>
          <tbody><tr v-for="each in hearing.opinions" :key="each.opinion_id"><td><strong>{{ t.opinionOf(each.seat, !!each.after_signing) }}</strong>{{ t.wording(each.text, each.earlier) }}</td><td><strong>{{ ofPhones.answers[each.answer!] }}</strong> {{ each.reason }}</td></tr></tbody>
        </table>
        <Closing :to="`/public/hearings/${hearing.hearing_id}`" :community="hearing.community">{{ t.scan }}</Closing>
      </section>
    </PrintOut>
  </div>
</template>

<style scoped>
td {
  height: 11mm;
}
.record > p {
  font-size: 12pt;
}
.seat {
  width: 16mm;
}
.capacity {
  width: 18%;
}
.signature {
  width: 33%;
}
</style>
