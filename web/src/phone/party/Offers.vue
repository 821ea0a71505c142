<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '../../api/action'
import { read } from '../../api/answers'
import { api } from '../../api/client'
import { MakeOfferLimits } from '../../api/lengths'
import { url, type Body, type Target } from '../../api/routes'
import { nameOfCode, readNames } from '../../district/names'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import { t } from './words'

/** 在职党员社区报到. Others may use the phone, so neither answers nor drafts are kept on it. */
const reading = read(() => '/party/offers', { isPrivate: true })
const found = reading.answer
const blank = () => ({ offer: '', reach: '', home: '', certificate: '', as_volunteer: false })
const terms = ref(blank())
const sending = useAction()
void readNames()

const send = <T extends Target<'post'>>(path: T, body: Body<NoInfer<T>>) =>
  sending.run(async () => {
    await api.post<T>(path, body)
    terms.value = blank()
    await reading.refresh()
  })
const offer = () =>
  send('/party/offers', {
    ...terms.value,
    home: terms.value.home || null,
    certificate: terms.value.certificate || null,
  })
</script>

<template>
  <Frame back="/volunteers">
    <div class="stack">
      <header><h1>{{ t.title }}</h1><p class="soft">{{ t.how }}</p></header>
      <Listing :reading="reading" :empty="false" nothing="">
        <template v-if="found">
          <section v-for="each in found.items" :key="each.offer_id" class="card">
            <div><h2>{{ each.offer }}</h2><p class="soft">{{ [t.states[each.state], nameOfCode(each.community), nameOfCode(each.home)].filter(Boolean).join(' · ') }}</p></div>
            <p v-for="(done, index) in each.services" :key="index">{{ formatFullDate(done.day) }} · {{ done.what }} · {{ t.minutes(done.minutes) }}</p>
            <button v-if="each.state !== 'ended'" type="button" class="button" @click="send(url('/party/offers/{offer_id}/end', each), {})">{{ t.end }}</button>
          </section>
          <details class="fold" :open="!found.items.length">
            <summary>{{ found.items.length ? t.another : t.send }}</summary>
            <form class="card" @submit.prevent="offer">
              <label class="field">{{ t.offer }}<textarea v-model="terms.offer" class="input" v-bind="MakeOfferLimits.offer" required /></label>
              <label class="field">{{ t.reach }}<input v-model="terms.reach" class="input" v-bind="MakeOfferLimits.reach" required></label>
              <label class="field">{{ t.home }}<select v-model="terms.home" class="input"><option value="">{{ t.noHome }}</option><option v-for="code in found.homes" :key="code" :value="code">{{ nameOfCode(code) }}</option></select></label>
              <label class="field">{{ t.certificate }}<input v-model="terms.certificate" class="input" v-bind="MakeOfferLimits.certificate"></label>
              <label class="tick"><input v-model="terms.as_volunteer" type="checkbox">{{ t.asVolunteer }}</label>
              <button class="button main" :disabled="sending.busy">{{ t.send }}</button>
            </form>
          </details>
        </template>
      </Listing>
      <ErrorMessage :error="sending.error" />
    </div>
  </Frame>
</template>
