<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { Setup } from '../../api/types'
import PageLayout from '../../ui/layout/PageLayout.vue'
import { overviewTexts, type Step } from './steps'
import './setup.css'
import Vacancies from './Vacancies.vue'
import { t } from './words'

/** What to have at hand before the first step, and what to do after the last. */
const props = defineProps<{ setup: Setup; next: Step | null; openSteps: number }>()
const emit = defineEmits<{ open: [step: Step] }>()

const anyCaseQuery = useQuery(() => url('/cases', { limit: 1 }))
const overview = computed(() => overviewTexts(props.setup, !!anyCaseQuery.data.value?.items.length, props.openSteps))
</script>

<template>
  <PageLayout :heading="overview.title" narrow>
    <div class="stack">
      <p v-if="overview.warning" class="fault">{{ overview.warning }}</p>
      <p>{{ overview.advice }}</p>
      <Vacancies v-if="setup.ready" :setup="setup" />
      <template v-else>
        <p>{{ t.prepare }}</p>
        <ul class="points">
          <li v-for="file in t.files" :key="file">{{ file }}</li>
        </ul>
      </template>
      <p v-if="next">
        <button type="button" class="button main" @click="emit('open', next)">{{ t.next(t.names[next]) }}</button>
      </p>
      <p v-else class="soft">{{ t.allDone }}</p>
    </div>
  </PageLayout>
</template>
