<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '../../../api/client'
import { url } from '../../../api/routes'
import type { HearingView } from '../../../api/types'
import { t as topicWords } from '../../../decisions/topics/words'
import Letterhead from '../../../district/Letterhead.vue'
import Closing from '../../../print/Closing.vue'
import Issuer from '../../../print/Issuer.vue'
import PrintOut from '../../../print/PrintOut.vue'
import type { Participants } from './participants'
import { formatMeetingTime, signatureLabel, t } from './words'

/** A hearing's print buttons. The notice and the report are posted publicly, so they contain no names. */
const props = defineProps<{ hearing: HearingView; people: Participants; reveal: () => Promise<void> }>()
const topicText = ref('')
async function loadTopicText() {
  topicText.value = (await api.get(url('/topics/{topic_id}', props.hearing))).text
}
const isUpcoming = computed(() => ['noticed', 'registration', 'seats_locked', 'check_in'].includes(props.hearing.state))
const timeAndVenue = computed(() =>
  t.whenAndWhere(formatMeetingTime(props.hearing.opened_at ?? props.hearing.held_at!, true), props.hearing.venue),
)
const attendees = computed(() => props.people.panel.filter(each => each.present))
</script>

<template>
  <div class="wrap">
    <PrintOut v-if="isUpcoming" :label="t.printNotice" :prepare="loadTopicText">
      <section>
        <Letterhead />
        <h1>{{ t.noticeOf(hearing.title) }}</h1>
        <p v-if="!hearing.title.includes(topicText)">{{ topicText }}</p>
        <p>
          <strong>{{ timeAndVenue }}</strong>
        </p>
        <p>{{ t.closes(formatMeetingTime(hearing.registration_until!, true)) }} {{ t.howToRegister }}</p>
        <p>
          {{ hearing.automatic ? t.seating(hearing.seats) : t.drawing(hearing.seats) }}
          {{ t.drawnBy(hearing.draw_source) }}
        </p>
        <p>{{ t.speechLimit(hearing.speech_minutes) }}</p>
        <Closing :to="`/public/hearings/${hearing.hearing_id}`" :community="hearing.community">
          {{ t.noticedOn(formatMeetingTime(hearing.noticed_at!, true)) }}
        </Closing>
      </section>
    </PrintOut>
    <PrintOut
      v-if="hearing.panel && (isUpcoming || hearing.state === 'open')"
      :label="t.printSheet"
      :prepare="reveal"
      numbered
    >
      <section>
        <Letterhead />
        <h1>{{ t.sheetOf(hearing.title) }}</h1>
        <p>{{ timeAndVenue }}</p>
        <table>
          <thead>
            <tr>
              <th class="seat">{{ t.askHow }}</th>
              <th>{{ t.name }}</th>
              <th class="capacity">{{ t.capacity }}</th>
              <th class="signature">{{ t.signature }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="person in people.panel" :key="person.registration_id">
              <td>{{ person.seat }}</td>
              <td>{{ person.name }}</td>
              <td>{{ topicWords.capacities[person.capacity] }}</td>
              <td />
            </tr>
          </tbody>
        </table>
        <Issuer :community="hearing.community" />
      </section>
    </PrintOut>
    <PrintOut v-if="people.minutes" :label="t.printMinutes" :prepare="reveal" numbered>
      <section class="record">
        <Letterhead />
        <h1>{{ t.minutesOf(hearing.title) }}</h1>
        <p>{{ timeAndVenue }} {{ t.attendance(hearing.present, hearing.panel) }}</p>
        <p>{{ people.minutes.text }}</p>
        <p v-for="opinion in hearing.opinions" :key="opinion.opinion_id">
          <strong>{{ t.opinionOf(opinion.seat, !!opinion.after_signing) }}</strong>
          <span>{{ t.wording(opinion.text, opinion.earlier) }}</span>
        </p>
        <p>{{ t.readFirst }}</p>
        <table>
          <thead>
            <tr>
              <th class="seat">{{ t.askHow }}</th>
              <th>{{ t.name }}</th>
              <th class="signature">{{ t.signature }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="person in attendees" :key="person.registration_id">
              <td>{{ person.seat }}</td>
              <td>{{ person.name }}</td>
              <td>{{ signatureLabel(person) }}</td>
            </tr>
          </tbody>
        </table>
        <Issuer :community="hearing.community" />
      </section>
    </PrintOut>
    <PrintOut v-if="hearing.report" :label="t.printReport" numbered>
      <section>
        <Letterhead />
        <h1>{{ t.reportOf(hearing.title) }}</h1>
        <p>
          {{ timeAndVenue }} {{ t.attendance(hearing.present, hearing.panel) }}
          {{ t.signedBy(hearing.signed, hearing.refused_to_sign, hearing.absent_at_signing ?? 0) }}
        </p>
        <p>{{ hearing.report }}</p>
        <table v-if="hearing.opinions.length">
          <thead>
            <tr>
              <th>{{ t.opinion }}</th>
              <th class="signature">{{ t.answer }}</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="opinion in hearing.opinions" :key="opinion.opinion_id">
              <td>
                <strong>{{ t.opinionOf(opinion.seat, !!opinion.after_signing) }}</strong>
                <span>{{ t.wording(opinion.text, opinion.earlier) }}</span>
              </td>
              <td>
                <strong>{{ topicWords.answers[opinion.answer!] }}</strong>
                {{ opinion.reason }}
              </td>
            </tr>
          </tbody>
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
