<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../api/answers'
import { CompletionLimits } from '../api/lengths'
import { url } from '../api/routes'
import { draft } from '../outbox/draft'
import { entries, keep } from '../outbox/outbox'
import { unready } from '../outbox/photo'
import { go, id } from '../shell/router'
import { categories, places } from '../shell/session'
import Listing from '../ui/Listing.vue'
import Photos from '../ui/Photos.vue'
import DangerNotice from '../ui/DangerNotice.vue'
import { moment } from '../words/time'
import { caseTitle } from '../words/title'
import { nameOf, words } from '../words/words'
import { Origin } from './care/origin'
import Frame from './Frame.vue'

/** One order of a department: sign it, do it, say and show what was done. */
const of = id.value
const found = read(() => url('/department/orders/{order_id}', { order_id: of }))
const files = read(() => url('/department/orders/{order_id}/evidence', { order_id: of }))
const order = found.answer

const form = draft(`order ${of}`, { text: '', contact: '' }, ['evidence'])
const { fields, shots } = form
const fault = ref('')
/** What has been done here and is still on its way counts. */
const kept = computed(() => entries.value.filter(({ path, state }) => path.includes(of) && state !== 'refused'))
const state = computed(() => {
  if (kept.value.some(({ kind }) => kind === 'complete')) return 'completed'
  return order.value?.state === 'offered' && kept.value.length ? 'signed' : order.value?.state
})
const place = computed(() =>
  [nameOf(places.value.find(({ code }) => code === order.value?.grid)), order.value?.case?.address]
    .filter(Boolean)
    .join(' '),
)
const title = computed(() => caseTitle(order.value?.case?.text, order.value?.category))

const sign = () =>
  keep({
    kind: 'sign',
    path: url('/department/orders/{order_id}/signature', { order_id: of }),
    title: title.value,
    body: {},
    times: { done_at: Date.now() },
  })

async function complete() {
  fault.value = fields.value.text.trim() ? '' : words.needsWords
  if (fault.value) return
  const { contact } = fields.value
  await keep({
    kind: 'complete',
    path: url('/department/orders/{order_id}/completion', { order_id: of }),
    title: title.value,
    body: { text: fields.value.text.trim(), ...(contact && { contact: { channel: contact } }) },
    times: { done_at: Date.now(), ...(contact && { 'contact.at': Date.now() }) },
    shots: shots.value,
    draft: form,
  })
  go('/')
}
</script>

<template>
  <Frame back="/">
    <Listing :reading="found" :empty="false" nothing="">
      <article v-if="order">
        <h1>{{ nameOf(categories.find(({ code }) => code === order!.category)) }}</h1>
        <p class="soft">{{ [words.orderStates[state ?? ''], order.due_at && words.dueBy(moment(order.due_at)), order.number].filter(Boolean).join(' · ') }}</p>
        <DangerNotice v-if="order.danger && ['offered', 'signed'].includes(order.state)" />
        <Origin v-if="order.urgency === 'U'" :case-id="order.case_id" urgent />
        <section class="card">
          <p v-if="order.case?.text" class="text">{{ order.case.text }}</p>
          <ul v-if="files.answer.value?.items.length" class="pictures">
            <li v-for="(file, index) in files.answer.value.items" :key="file.media_id"><a v-if="file.url" :href="file.url" target="_blank"><img :src="file.poster_url ?? file.url" :alt="words.photoOf(index + 1)" loading="lazy"></a></li>
          </ul>
          <p>{{ place }}</p>
        </section>
        <button v-if="state === 'offered'" type="button" class="button main" @click="sign">{{ words.sign }}</button>
        <form v-else-if="state === 'signed'" class="card" novalidate @submit.prevent="complete">
          <h2>{{ words.completeAsk }}</h2>
          <Photos v-model="shots.evidence!" />
          <div class="field">
            <label for="result">{{ words.completeHow }}</label>
            <textarea id="result" v-model="fields.text" class="input" rows="3" v-bind="CompletionLimits.text" />
          </div>
          <fieldset class="field">
            <legend>{{ words.contacted }}</legend>
            <div class="choice three">
              <label v-for="(channel, key) in words.contactChannels" :key="key"><input v-model="fields.contact" class="unseen" type="radio" name="contact" :value="key"><span class="button">{{ channel }}</span></label>
            </div>
          </fieldset>
          <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
          <button class="button main" :disabled="unready > 0">{{ words.complete }}</button>
        </form>
      </article>
    </Listing>
  </Frame>
</template>

<style scoped>
article {
  display: grid;
  gap: var(--gap-4);
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
.pictures {
  display: grid;
  gap: var(--gap-2);
  grid-template-columns: repeat(auto-fill, minmax(8rem, 1fr));
}
.pictures img {
  width: 100%;
  height: 8rem;
  border-radius: var(--round);
  object-fit: cover;
}
.three {
  grid-template-columns: repeat(auto-fit, minmax(6.5rem, 1fr));
}
</style>
