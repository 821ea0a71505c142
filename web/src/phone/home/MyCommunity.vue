<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { words } from '../../words/words'
import Announced from '../Announced.vue'
import Frame from '../Frame.vue'

/** A resident's first page. */
const Waiting = defineAsyncComponent(() => import('../decide/Waiting.vue'))
const Watches = defineAsyncComponent(() => import('../care/Watches.vue'))
</script>

<template>
  <Frame>
    <div class="stack">
      <h1>{{ words.home }}</h1>
      <Announced />
      <Watches />
      <Waiting />
      <a class="button main" href="/report">{{ words.report }}</a>
      <p class="choice"><a class="button" href="/near">{{ words.whatIsNear }}</a><a class="button" href="/volunteers">{{ words.volunteers }}</a></p>
    </div>
  </Frame>
</template>
