<script setup lang="ts">
import { computed } from 'vue'
import { countDestroyed, subtotalsOf, type Subtotal } from './bundle'
import { optionGroups } from './options'
import type { Recount } from './verify'
import { t } from './words'

/** Shows the subtotal of each ballot box, one below the other, so that any number of them fits a phone. */
const { head } = defineProps<{ head: NonNullable<Recount['head']> }>()

const FIGURES = ['listed', 'issued', 'returned', 'invalid', 'blank'] as const
const groups = computed(() => optionGroups(head))
const nameOf = ({ names, online }: Subtotal): string =>
  [...names, ...(online ? [t.onlineBallots(online)] : [])].join(' + ')
</script>

<template>
  <section class="card">
    <h2>{{ t.byBox }}</h2>
    <p class="soft">{{ t.byBoxHow }}</p>
    <details v-for="(box, index) in subtotalsOf(head)" :key="index">
      <summary>{{ t.boxPapers(nameOf(box), box.returned.toLocaleString()) }}</summary>
      <table class="table numeric">
        <tbody>
          <tr v-for="figure in FIGURES" :key="figure">
            <th scope="row">{{ t.figures[figure] }}</th>
            <td>{{ box[figure].toLocaleString() }}</td>
          </tr>
        </tbody>
        <tbody v-for="{ title, options } in groups" :key="title">
          <tr v-if="title">
            <th scope="rowgroup" colspan="2">
              <strong>{{ title }}</strong>
            </th>
          </tr>
          <tr v-for="{ code, name } in options" :key="code">
            <th scope="row">{{ name }}</th>
            <td>{{ box.votes[code]?.toLocaleString() }}</td>
          </tr>
        </tbody>
      </table>
    </details>
    <p v-if="head.ballots_count" class="soft">{{ t.singleBallots(head.ballots_count.toLocaleString()) }}</p>
    <p v-else-if="countDestroyed(head)" class="soft">{{ t.destroyedBallots(countDestroyed(head)) }}</p>
  </section>
</template>
