<script setup lang="ts">
import { computed } from 'vue'
import type { ElectionView, VoteView } from '../../api/types'
import Signatures from '../../decisions/boxes/prints/Signatures.vue'
import Letterhead from '../../district/Letterhead.vue'
import { nameOfCode } from '../../district/names'
import PrintOut from '../../print/PrintOut.vue'
import Fold from '../../ui/Fold.vue'
import { electionTitle } from '../words'
import { t } from './words'

/**
 * A checklist of an election's legal duties that are done on paper. `form` says who votes, once the election is called.
 */
const props = defineProps<{ election: ElectionView; form: VoteView['roll_kind'] | undefined }>()

const duties = computed(() => {
  const { audit, households, representatives, barred, meeting, booth } = t.duties
  const isPossible = (form: string) => !props.form || props.form === form
  return [
    ...(props.election.is_by_election ? [] : [audit]),
    ...(isPossible('households') ? [households] : []),
    ...(isPossible('representatives') ? [representatives] : []),
    barred,
    meeting,
    booth,
  ]
})
</script>

<template>
  <Fold :label="t.title" :open="!election.winners.length">
    <p class="soft">{{ t.how }}</p>
    <ul class="ruled-list">
      <li v-for="{ when, what, article } in duties" :key="what">
        <p>
          <strong>{{ when }}</strong>
          <br />
          {{ what }}
          <span class="soft">{{ t.article(article) }}</span>
        </p>
      </li>
    </ul>
    <div>
      <PrintOut :label="t.print">
        <section>
          <Letterhead />
          <h1>{{ t.title }}</h1>
          <p>{{ nameOfCode(election.community) }} · {{ electionTitle(election) }}</p>
          <table>
            <thead>
              <tr>
                <th v-for="heading in t.columns" :key="heading">{{ heading }}</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="{ when, what, article } in duties" :key="what">
                <th class="narrow">{{ when }}</th>
                <td>{{ what }} {{ t.article(article) }}</td>
                <td class="narrow" />
              </tr>
            </tbody>
          </table>
          <Signatures :lines="t.signers" />
        </section>
      </PrintOut>
    </div>
  </Fold>
</template>

<style scoped>
.narrow {
  width: 34mm;
}
</style>
