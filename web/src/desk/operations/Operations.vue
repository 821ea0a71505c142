<script setup lang="ts">
import { computed, ref } from 'vue'
import { formatTime } from '../../time/format'
import Listing from '../../ui/Listing.vue'
import Sheet from '../../ui/Sheet.vue'
import Frame from '../Frame.vue'
import CaseMessages from './CaseMessages.vue'
import Parked from './Parked.vue'
import Parts from './Parts.vue'
import Problems from './Problems.vue'
import Runbook from './Runbook.vue'
import { readOperations } from './state'
import Texts from './Texts.vue'
import Trial from './Trial.vue'
import Undelivered from './Undelivered.vue'
import { t } from './words'

/** 运行: how the system itself is. What is wrong comes first, then its parts. */
const reading = readOperations()
const state = reading.answer
const wrong = computed(() => state.value?.problems.filter(({ urgency }) => urgency !== 'early').length ?? 0)
const early = computed(() => (state.value?.problems.length ?? 0) - wrong.value)
const headline = computed(() => (wrong.value ? t.wrong(wrong.value) : early.value ? t.early(early.value) : t.well))
/** The most urgent problem comes first. */
const worst = computed(() => state.value?.problems[0]?.urgency)
const page = ref('')
const isOpen = computed({ get: () => !!page.value, set: wanted => !wanted && (page.value = '') })
</script>

<template>
  <Frame :title="t.title">
    <div class="operations">
      <p v-if="reading.why()" role="alert" class="card away">{{ reading.why() }}</p>
      <Listing :reading="reading" :empty="false" nothing="">
        <template v-if="state">
          <header>
            <h2 :class="worst"><span role="status">{{ headline }}</span></h2>
            <p class="soft">{{ t.asOf(formatTime(state.at)) }}</p>
          </header>
          <Problems :state="state" @open="page = $event" />
          <Parked v-if="state.services.some(({ parked }) => parked)" :state="state" />
          <Parts :state="state" @open="page = $event" />
          <Undelivered />
          <Trial />
          <CaseMessages :state="state" />
          <Texts />
        </template>
      </Listing>
    </div>
    <Sheet v-model="isOpen" :title="t.runbook"><Runbook v-if="page" v-model="page" /></Sheet>
  </Frame>
</template>

<style scoped>
.operations {
  display: grid;
  gap: var(--gap-4);
  max-width: 80rem;
  margin: 0 auto;
  padding: var(--gap-4) var(--gap-4) var(--gap-12);
  grid-template-columns: minmax(0, 1fr);
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 var(--gap-4);
}
h2 {
  color: var(--river);
  font-size: var(--size-xl);
}
.urgent {
  color: var(--seal);
}
.open {
  color: var(--lantern);
}
.early {
  color: var(--ink);
}
.away {
  border-left: 4px solid var(--seal);
  line-height: 1.6;
}
</style>
