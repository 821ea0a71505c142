<script setup lang="ts">
import { read } from '../../api/answers'
import { url } from '../../api/routes'
import { goWith } from '../../shell/prefill'
import { id } from '../../shell/router'
import Listing from '../../ui/Listing.vue'
import { inWords } from '../../words/words'
import Frame from '../Frame.vue'
import { t } from './words'

/** Where the code at a doorway leads, for anybody. */
const code = id.value
const reading = read(() => url('/cards/{code}', { code }))
const card = reading.answer
</script>

<template>
  <Frame>
    <Listing :reading="reading" :empty="false" nothing="">
      <div v-if="card" class="stack">
        <h1>{{ inWords(card.doorway) }}</h1>
        <div class="card"><div><p class="soft">{{ t.yourWorker }}</p><h2>{{ card.workers.join(' · ') || t.centre }}</h2></div></div>
        <button type="button" class="button main" @click="goWith('/report', { grid: card.building, address: card.doorway.zh })">{{ t.reportHere }}</button>
        <a class="button" href="/near">{{ t.near }}</a>
      </div>
    </Listing>
  </Frame>
</template>
