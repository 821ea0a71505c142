<script setup lang="ts">
import type { Setup } from '../../api/types'
import type { Step } from './steps'
import './setup.css'
import Vacancies from './Vacancies.vue'
import { t } from './words'

/** What to have at hand before the first step, and what to do after the last. */
defineProps<{ setup: Setup; next: Step | null }>()
const emit = defineEmits<{ open: [step: Step] }>()
</script>

<template>
  <article class="page">
    <header><h2>{{ setup.ready ? t.ready : t.welcome }}</h2></header>
    <div class="advice">
      <p>{{ setup.ready ? t.readyHow : t.welcomeHow }}</p>
      <Vacancies v-if="setup.ready" :setup="setup" />
      <template v-else>
        <p>{{ t.prepare }}</p>
        <ul class="points"><li v-for="each in t.files" :key="each">{{ each }}</li></ul>
      </template>
      <p v-if="next"><button type="button" class="button main" @click="emit('open', next)">{{ t.next(t.names[next]) }}</button></p>
      <p v-else class="soft">{{ t.allDone }}</p>
    </div>
  </article>
</template>
