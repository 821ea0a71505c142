<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { attempt, explain } from '../../api/attempt'
import { api } from '../../api/client'
import { now } from '../../api/time'
import { NoteCallerLimits, PhoneNumberLimits, ReportCaseLimits } from '../../api/lengths'
import type { CaseReceipt, ReportCase } from '../../api/types'
import { isFinal } from '../../outbox/delivery'
import { uuid } from '../../outbox/ids'
import { addressIn } from '../../phone/address'
import Nearby from '../../phone/Nearby.vue'
import { account, categories, isOffered, may, places } from '../../shell/session'
import { nameOf } from '../../words/words'
import PickField from '../forms/PickField.vue'
import { said as ofForms } from '../forms/words'
import Frame from '../Frame.vue'
import { callerOf, holderOf, type Holder } from './caller'
import { said } from './words'

/** A report for somebody who calls the hotline, or comes to the counter. Their phone is never kept on this device. */
const channels: ReportCase['channel'][] = may('clerk') ? ['phone', 'counter'] : ['hotline']
const empty = () => ({ phone: '', name: '', isOther: false, text: '', danger: false, confidential: false, anonymous: false, place: [] as string[], address: '', category: [] as string[], channel: channels[0]! })

/** What was sent without an answer: it is sent again as it was, so that it is carried out once. */
interface Tried {
  given: string
  note: string
  report: string
  at: string
}

const given = ref(empty())
const holder = ref<Holder>(null)
const sending = attempt()
const reported = ref<CaseReceipt | null>(null)
let tried: Tried | null = null

const resident = computed(() => (holder.value && holder.value !== 'several' ? holder.value : null))
const isResident = computed(() => !!resident.value && !given.value.isOther && !given.value.anonymous)
const buildings = computed(() => {
  const { community } = account.value!
  const grids = places.value.filter(each => each.tier === 'grid' && isOffered(each) && (!community || each.parent === community))
  const own = new Set(grids.map(({ code }) => code))
  const within = places.value.filter(each => each.tier === 'building' && isOffered(each) && own.has(each.parent ?? ''))
  return [...within, ...grids].map(each => ({ key: each.code, name: nameOf(each), hint: each.code }))
})
const grid = computed(() => {
  const chosen = places.value.find(({ code }) => code === given.value.place[0])
  const home = isResident.value ? resident.value!.grid : null
  return chosen?.tier === 'building' ? chosen.parent : (chosen?.code ?? home)
})
const kinds = computed(() => categories.value.filter(each => each.parent && isOffered(each)).map(each => ({ key: each.code, name: nameOf(each), hint: each.code })))

const tell = (error: unknown) => void (sending.fault = explain(error))

let lookingUp = Promise.resolve()
function lookUp() {
  const { phone } = given.value
  given.value.isOther = false
  holder.value = null
  sending.fault = ''
  if (phone.trim()) lookingUp = holderOf(phone).then(found => void (phone === given.value.phone && (holder.value = found)), tell)
}

const submit = () =>
  sending.run(async () => {
    reported.value = null
    await lookingUp
    sending.fault = grid.value ? '' : said.needsPlace
    if (grid.value) await report(grid.value)
  }, error => {
    if (isFinal(error)) tried = null
  })

async function report(grid: string) {
  const { phone, name, isOther, text, address, category, channel, danger, anonymous } = given.value
  const same = JSON.stringify(given.value)
  if (tried?.given !== same) tried = { given: same, note: uuid(), report: uuid(), at: new Date(now()).toISOString() }
  const caller = anonymous ? null : await callerOf(isOther ? null : holder.value, phone, name.trim(), tried.note)
  const secrecy = anonymous ? { anonymous, confidential: true } : given.value.confidential && { confidential: true }
  const body = { ...secrecy, grid, caller, channel, text: text.trim(), address: addressIn(places.value.find(({ code }) => code === given.value.place[0]), address), category: category[0] ?? null, occurred_at: tried.at, ...(danger && { danger }) }
  reported.value = await api.post('/cases', { key: tried.report, body })
  given.value = { ...empty(), channel }
  holder.value = tried = null
  void nextTick(() => document.getElementById('phone')?.focus())
}
</script>

<template>
  <Frame :title="said.title">
    <article class="page">
      <header>
        <h2>{{ said.title }}</h2>
        <p class="soft">{{ said.start }}</p>
      </header>
      <form @submit.prevent="submit">
        <p v-if="reported" class="done" role="status">{{ said.done(reported.number) }} <a v-if="may('clerk')" :href="`/cases/${reported.case_id}`">{{ said.see }}</a></p>
        <p v-if="reported?.danger" class="fault" role="alert">{{ said.dangerHeard }}</p>
        <fieldset v-if="channels.length > 1">
          <legend class="label">{{ said.channel }}</legend>
          <div class="choice">
            <label v-for="each in channels" :key="each"><input v-model="given.channel" class="unseen" type="radio" name="channel" :value="each"><span class="button">{{ ofForms.values.channel![each] }}</span></label>
          </div>
        </fieldset>
        <div v-if="!given.anonymous" class="pair">
          <div class="field">
            <label for="phone">{{ said.phone }}</label>
            <input id="phone" v-model="given.phone" class="input" type="tel" v-bind="PhoneNumberLimits.phone" autocomplete="off" required aria-describedby="phone-how" @change="lookUp">
            <p id="phone-how" class="soft" role="status">{{ resident ? said.onRecord(resident.name) : said.phoneHow }}</p>
          </div>
          <div>
            <label v-if="resident" class="tick"><input v-model="given.isOther" type="checkbox"><span>{{ said.isOther }}<small class="soft">{{ said.isOtherHow }}</small></span></label>
            <div v-if="!isResident" class="field">
              <label for="name">{{ said.name }} <small class="soft">{{ ofForms.optional }}</small></label>
              <input id="name" v-model="given.name" class="input" v-bind="NoteCallerLimits.name" autocomplete="off" aria-describedby="name-how">
              <p id="name-how" class="soft">{{ holder === 'several' ? said.nameOfSeveral : said.nameHow }}</p>
            </div>
          </div>
        </div>
        <div class="field">
          <label for="text">{{ said.text }}</label>
          <textarea id="text" v-model="given.text" class="input" rows="3" v-bind="ReportCaseLimits.text" :required="!given.danger" aria-describedby="text-how" />
          <p id="text-how" class="soft">{{ said.textHow }}</p>
        </div>
        <label class="tick"><input v-model="given.danger" type="checkbox"><span>{{ said.danger }}<small class="soft">{{ said.dangerHow }}</small></span></label>
        <div class="pair">
          <label class="tick"><input v-model="given.anonymous" type="checkbox"><span>{{ said.anonymous }}<small class="soft">{{ said.anonymousHow }}</small></span></label>
          <label v-if="!given.anonymous" class="tick"><input v-model="given.confidential" type="checkbox"><span>{{ said.confidential }}<small class="soft">{{ said.confidentialHow }}</small></span></label>
        </div>
        <div class="pair">
          <div class="field">
            <label for="place">{{ said.place }}</label>
            <PickField id="place" v-model="given.place" :label="said.place" :items="buildings" />
            <p v-if="isResident && resident!.grid" class="soft">{{ said.atHome }}</p>
          </div>
          <div class="field">
            <label for="category">{{ said.category }} <small class="soft">{{ ofForms.optional }}</small></label>
            <PickField id="category" v-model="given.category" :label="said.category" :items="kinds" />
            <p class="soft">{{ said.categoryHow }}</p>
          </div>
        </div>
        <div class="field">
          <label for="address">{{ said.address }} <small class="soft">{{ ofForms.optional }}</small></label>
          <input id="address" v-model="given.address" class="input" v-bind="ReportCaseLimits.address" autocomplete="off">
        </div>
        <!-- Leaving the phone's field changes the error; above the button, that would move it from under the pointer. -->
        <div><button class="button main" :disabled="sending.busy">{{ sending.busy ? said.saving : said.save }}</button></div>
        <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
      </form>
      <aside class="beside">
        <Nearby :category="given.category[0] ?? null" :point="null" :grid="grid ?? null" :text="given.text" />
        <p class="soft how">{{ said.nearbyHow }}</p>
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
.done {
  padding: var(--gap-3);
  border-radius: var(--round);
  background: var(--river-pale);
}
</style>
