<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { read } from '../../api/answers'
import { attempt, explain } from '../../api/attempt'
import { api } from '../../api/client'
import { now } from '../../api/time'
import { NoteCallerLimits, PhoneNumberLimits, ReportCaseLimits } from '../../api/lengths'
import type { CaseReceipt, ReportCase } from '../../api/types'
import { isFinal } from '../../outbox/delivery'
import { draft } from '../../outbox/draft'
import { uuid } from '../../outbox/ids'
import Nearby from '../../phone/Nearby.vue'
import { fieldsOf, gridIn, nowhere, placeOf, pointOf } from '../../place/place'
import PlaceField from '../../place/PlaceField.vue'
import { categories, isOffered, may } from '../../shell/session'
import { nameOf, words } from '../../words/words'
import PickField from '../forms/PickField.vue'
import { t as ofForms } from '../forms/words'
import Frame from '../Frame.vue'
import { caller, callerOf, hangUp, holderOf, type Holder } from './caller'
import Found from './Found.vue'
import { t } from './words'

/** A report for somebody who calls the hotline, or comes to the counter. Their phone is never kept on this device. */
const channels: ReportCase['channel'][] = may('clerk') ? ['phone', 'counter'] : ['hotline']
const form = draft(
  'call',
  {
    text: '',
    danger: false,
    confidential: false,
    anonymous: false,
    place: nowhere(),
    category: [] as string[],
    channel: channels[0]!,
  },
  [],
)
const { fields } = form

/** What was sent without an answer: it is sent again as it was, so that it is carried out once. */
interface PendingRequest {
  given: string
  note: string
  report: string
  at: string
}

const holder = ref<Holder>(null)
const sending = attempt()
const reported = ref<CaseReceipt | null>(null)
let pending: PendingRequest | null = null

const resident = computed(() => (holder.value && holder.value !== 'several' ? holder.value : null))
const codes = read(() => '/sessions/code-delivery', { canWait: true })
const onRecord = computed(() => (codes.answer.value?.by_phone === false ? t.onRecordWithoutCodes : t.onRecord))
const isResident = computed(() => !!resident.value && !caller.value.isOther && !fields.value.anonymous)
/** The grid of the caller's home, while it stands in for a place that is not chosen. */
const home = computed(() => (isResident.value && !gridIn(fields.value.place) ? resident.value!.grid : null))
const grid = computed(() => gridIn(fields.value.place) ?? home.value)
const kinds = computed(() =>
  categories.value
    .filter(each => each.parent && isOffered(each))
    .map(each => ({
      key: each.code,
      name: nameOf(each),
      hint: nameOf(categories.value.find(({ code }) => code === each.parent)),
    })),
)

const tell = (error: unknown) => void (sending.fault = explain(error))

let lookingUp = Promise.resolve()
/** The phone whose earlier calls are shown. */
const known = ref('')
function lookUp() {
  const { phone } = caller.value
  holder.value = null
  known.value = sending.fault = ''
  if (!phone.trim()) return
  lookingUp = holderOf(phone).then(found => {
    if (phone === caller.value.phone) [holder.value, known.value] = [found, phone]
  }, tell)
}
lookUp()

function changePhone() {
  caller.value.isOther = false
  lookUp()
}

const submit = () =>
  sending.run(
    async () => {
      reported.value = null
      await lookingUp
      sending.fault = grid.value ? '' : words.needsPlace
      if (grid.value) await report(grid.value)
    },
    error => {
      if (isFinal(error)) pending = null
    },
  )

async function report(grid: string) {
  const { text, place, category, channel, danger, anonymous } = fields.value
  const { phone, name, isOther } = caller.value
  const same = JSON.stringify([fields.value, caller.value])
  if (pending?.given !== same)
    pending = { given: same, note: uuid(), report: uuid(), at: new Date(now()).toISOString() }
  const reporter = anonymous ? null : await callerOf(isOther ? null : holder.value, phone, name.trim(), pending.note)
  const secrecy = anonymous ? { anonymous, confidential: true } : fields.value.confidential && { confidential: true }
  const body = {
    ...secrecy,
    grid,
    caller: reporter,
    channel,
    text: text.trim(),
    ...fieldsOf(place),
    category: category[0] ?? null,
    occurred_at: pending.at,
    ...(danger && { danger }),
  }
  reported.value = await api.post('/cases', { key: pending.report, body })
  form.clear()
  hangUp()
  fields.value.channel = channel
  known.value = ''
  holder.value = pending = null
  void nextTick(() => document.getElementById('phone')?.focus())
}
</script>

<template>
  <Frame :title="t.title">
    <article class="page">
      <header>
        <h2>{{ t.title }}</h2>
        <p class="soft">{{ t.start }}</p>
      </header>
      <form @submit.prevent="submit">
        <p v-if="reported" class="done" role="status">{{ t.done(reported.number) }} <a :href="`/cases/${reported.case_id}`">{{ t.see }}</a></p>
        <p v-if="reported?.danger" class="fault" role="alert">{{ t.dangerHeard }}</p>
        <fieldset v-if="channels.length > 1">
          <legend class="label">{{ t.channel }}</legend>
          <div class="choice">
            <label v-for="each in channels" :key="each"><input v-model="fields.channel" class="unseen" type="radio" name="channel" :value="each"><span class="button">{{ ofForms.values.channel![each] }}</span></label>
          </div>
        </fieldset>
        <div v-if="!fields.anonymous" class="pair">
          <div class="field">
            <label for="phone">{{ t.phone }}</label>
            <input id="phone" v-model="caller.phone" class="input" type="tel" v-bind="PhoneNumberLimits.phone" autocomplete="off" required aria-describedby="phone-how" @change="changePhone">
            <p id="phone-how" class="soft" role="status">{{ resident ? onRecord(resident.name) : t.phoneHow }}</p>
          </div>
          <div>
            <label v-if="resident" class="tick"><input v-model="caller.isOther" type="checkbox"><span>{{ t.isOther }}<small class="soft">{{ t.isOtherHow }}</small></span></label>
            <div v-if="!isResident" class="field">
              <label for="name">{{ t.name }} <small class="soft">{{ ofForms.optional }}</small></label>
              <input id="name" v-model="caller.name" class="input" v-bind="NoteCallerLimits.name" autocomplete="off" aria-describedby="name-how">
              <p id="name-how" class="soft">{{ holder === 'several' ? t.nameOfSeveral : t.nameHow }}</p>
            </div>
          </div>
        </div>
        <div class="field">
          <label for="text">{{ t.text }}</label>
          <textarea id="text" v-model="fields.text" class="input" rows="3" v-bind="ReportCaseLimits.text" :required="!fields.danger" aria-describedby="text-how" />
          <p id="text-how" class="soft">{{ t.textHow }}</p>
        </div>
        <label class="tick"><input v-model="fields.danger" type="checkbox"><span>{{ t.danger }}<small class="soft">{{ t.dangerHow }}</small></span></label>
        <div class="pair">
          <label class="tick"><input v-model="fields.anonymous" type="checkbox"><span>{{ t.anonymous }}<small class="soft">{{ t.anonymousHow }}</small></span></label>
          <label v-if="!fields.anonymous" class="tick"><input v-model="fields.confidential" type="checkbox"><span>{{ t.confidential }}<small class="soft">{{ t.confidentialHow }}</small></span></label>
        </div>
        <div class="pair">
          <PlaceField v-model="fields.place">
            <p v-if="home" class="home" aria-live="polite"><strong>{{ t.homeUsed(nameOf(placeOf(home))) }}</strong> {{ t.homeUsedHow }}</p>
          </PlaceField>
          <div class="field">
            <label for="category">{{ t.category }} <small class="soft">{{ ofForms.optional }}</small></label>
            <PickField id="category" v-model="fields.category" :label="t.category" :items="kinds" />
            <p class="soft">{{ t.categoryHow }}</p>
          </div>
        </div>
        <!-- Leaving the phone's field changes the error; above the button, that would move it from under the pointer. -->
        <div><button class="button main" :disabled="sending.busy">{{ sending.busy ? t.saving : t.save }}</button></div>
        <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
      </form>
      <aside class="beside">
        <Nearby :category="fields.category[0] ?? null" :point="pointOf(fields.place)" :grid="grid ?? null" :text="fields.text" />
        <p class="soft how">{{ t.nearbyHow }}</p>
        <section v-if="known && may('hotline') && !fields.anonymous" class="earlier">
          <h3>{{ t.earlier }}</h3>
          <Found :search="known" :nothing="t.noneEarlier" />
        </section>
      </aside>
    </article>
  </Frame>
</template>

<style scoped>
.beside :deep(h2) {
  font-size: var(--size-l);
}
/* The explanation makes room for what is found. */
.beside :deep(.card) + .how {
  display: none;
}
.earlier {
  margin-top: var(--gap-6);
}
@media (max-width: 59.99rem) {
  .page {
    padding-top: var(--gap-4);
  }
}
.pair {
  display: grid;
  align-items: start;
  gap: var(--gap-4);
}
@media (min-width: 60rem) {
  .pair {
    grid-template-columns: 1fr 1fr;
  }
}
.home,
.done {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--river-pale);
}
</style>
