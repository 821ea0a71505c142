<script setup lang="ts">
import { computed } from 'vue'
import type { Bulletin } from '../../api/types'
import { describeCounts, figureWords, formatCount, formatRate } from '../../district/figures'
import CasesLink from './CasesLink.vue'
import { RATES } from './figures'
import { formatPeriod } from './period'
import { t } from './words'

/** The district's results, beside those of the period before and a year earlier, where these had cases. */
const props = defineProps<{ bulletin: Bulletin }>()

const earlier = computed(() =>
  (['before', 'last_year'] as const)
    .map(key => ({ name: t.periods[key], ...props.bulletin[key] }))
    .filter(({ results }) => results.reported),
)
</script>

<template>
  <section>
    <dl class="totals">
      <div>
        <dt>{{ figureWords.names.reported }}</dt>
        <dd class="value">
          <CasesLink :days="bulletin">{{ formatCount(bulletin.results.reported) }}</CasesLink>
        </dd>
        <dd v-for="{ name, results } in earlier" :key="name">{{ name }} {{ formatCount(results.reported) }}</dd>
        <dd>{{ t.withoutMerged }}</dd>
      </div>
      <div v-for="figure in RATES" :key="figure" :title="figureWords.definitions[figure]">
        <dt>{{ figureWords.names[figure] }}</dt>
        <dd class="value">
          <CasesLink :days="bulletin" :filters="{ figure }">{{ formatRate(bulletin.results[figure]) }}</CasesLink>
        </dd>
        <dd v-for="{ name, results } in earlier" :key="name">{{ name }} {{ formatRate(results[figure]) }}</dd>
        <dd>{{ describeCounts(figure, bulletin.results[figure]) }}</dd>
      </div>
    </dl>
    <p class="soft">
      <span>{{ t.volume(bulletin.volume) }}</span>
      <span v-for="each in earlier" :key="each.name">{{ t.comparedWith(each.name, formatPeriod(each)) }}</span>
    </p>
  </section>
</template>

<style scoped>
dl {
  display: grid;
  gap: var(--gap-3);
  margin-bottom: var(--gap-3);
  grid-template-columns: repeat(auto-fit, minmax(8.5rem, 1fr));
}
dd {
  color: var(--ink-soft);
  font-size: var(--size-s);
}
.value {
  color: inherit;
  font-size: 1.75rem;
  font-weight: 650;
  line-height: 1.3;
}
</style>
