<script setup lang="ts">
import { computed } from 'vue'
import { inChinese } from '../../words/words'
import type { Elected } from './bundle'
import type { Finding, Known as Values } from './checks/check'
import Details from './Details.vue'
import Known from './Known.vue'
import Numbers from './Numbers.vue'
import type { Outcome } from './verdict'
import type { Recount } from './verify'
import { t } from './words'

/** One sentence with the result, then each check, the numbers and the details. */
const props = defineProps<{ recount: Recount; known: Values }>()
defineEmits<{ again: []; compare: [known: Values] }>()

const SIGNS = { agrees: '✓', differs: '✗', skipped: '–' }
const head = computed(() => props.recount.head)
const of = (state: Finding['state']): Finding[] => props.recount.findings.filter(each => each.state === state)
const differing = computed(() => of('differs'))
/** A receipt that cannot be looked for has a reason of its own. */
const made = computed(() => [
  ...differing.value,
  ...of('agrees'),
  ...of('skipped').filter(({ why }) => why === 'openVote'),
])
const missing = computed(() => of('skipped').filter(({ why }) => why === 'notGiven'))
const isOnBoard = computed(() =>
  props.recount.findings.some(({ check, state }) => check === 'board' && state !== 'skipped'),
)

const joined = (names: string[]): string => names.join(inChinese() ? '、' : ', ')
const colon = computed(() => (inChinese() ? '：' : ': '))
const namesOf = (findings: Finding[]): string => joined([...new Set(findings.map(({ check }) => t.names[check]))])

const outcome = computed(() => {
  const found = head.value?.outcome as (Outcome & Elected) | undefined
  if (!found?.valid) return t.notValid
  const { candidates } = head.value!.vote
  if (!candidates.length) return found.passed ? t.passed : t.notPassed
  const names = candidates.filter(({ code }) => found.elected.includes(code)).map(({ name }) => name)
  return names.length ? t.elected(joined(names)) : t.nobodyElected
})
const sentence = computed(() =>
  differing.value.length ? t.differs(namesOf(differing.value)) : t.agrees + colon.value + outcome.value,
)
const meaning = computed(() => {
  if (differing.value.length) return t.differsHow
  return props.recount.withoutBallots ? t.agreesWithout : t.agreesHow
})

function told({ check, state, why, what }: Finding): string {
  if (state === 'differs') return t.faults[why]?.(...what) ?? why
  if (state === 'skipped') return t.openReceipt
  if (check === 'receipt') return t.fine.receipt + colon.value + joined(what.map(each => t.answers[each] ?? each))
  if (check === 'tally' && props.recount.withoutBallots) return t.sumsOnly
  return check === 'ballots' && props.recount.withoutBallots ? t.partly : t.fine[check]
}
</script>

<template>
  <article>
    <header>
      <p v-if="head" class="soft">{{ head.vote.question.title }}</p>
      <h1 :class="{ wrong: differing.length }">{{ sentence }}</h1>
      <p>{{ meaning }}</p>
      <p v-if="head?.vote.candidates.length && !differing.length">{{ t.withdrawals }} <a :href="`/public/votes/${encodeURIComponent(head.vote.id)}`">{{ t.posted }}</a></p>
    </header>
    <section class="card">
      <h2>{{ t.checks }}</h2>
      <ul>
        <li v-for="(each, at) in made" :key="at" :class="each.state">
          <span class="sign" role="img" :aria-label="t.states[each.state]">{{ SIGNS[each.state] }}</span>
          <p><strong>{{ t.names[each.check] }}</strong>{{ told(each) }}</p>
        </li>
        <li v-if="missing.length" class="skipped"><span class="sign" aria-hidden="true">–</span><p>{{ t.notChecked(namesOf(missing)) }}</p></li>
      </ul>
    </section>
    <div class="aside">
      <Numbers v-if="head" :head="head" />
      <details class="card" :class="{ waits: !isOnBoard }">
        <summary>{{ isOnBoard ? t.alsoDone : t.alsoCheck }}</summary>
        <Known :known="known" @compare="values => $emit('compare', values)" />
      </details>
      <Details v-if="head" :recount="{ ...recount, head }" />
      <button type="button" class="button" @click="$emit('again')">{{ t.again }}</button>
    </div>
  </article>
</template>

<style scoped>
article,
.aside {
  display: grid;
  gap: var(--gap-4);
  align-items: start;
}
header {
  display: grid;
  gap: var(--gap-2);
  margin-bottom: var(--gap-2);
}
h1 {
  color: var(--river);
  font-size: var(--size-xxl);
  line-height: 1.25;
  text-wrap: balance;
}
h1.wrong,
.differs .sign,
.differs strong {
  color: var(--seal);
}
li {
  display: flex;
  gap: var(--gap-3);
  padding: var(--gap-2) 0;
}
li + li {
  border-top: 1px solid var(--line);
}
li strong {
  display: block;
}
.sign {
  flex: none;
  width: 1.25rem;
  color: var(--river);
  font-weight: 700;
  text-align: center;
}
.skipped,
.skipped .sign {
  color: var(--ink-soft);
}
details.card {
  display: block;
  padding-block: 0;
}
details[open] {
  padding-bottom: var(--gap-4);
}
:deep(summary) {
  padding: var(--gap-3) 0;
  color: var(--river);
  font-weight: 550;
  cursor: pointer;
}
.waits > summary {
  color: var(--lantern);
}
@media (min-width: 60rem) {
  article {
    grid-template-columns: minmax(0, 1fr) 26rem;
  }
  header {
    grid-column: 1 / -1;
  }
  li p {
    display: grid;
    grid-template-columns: 7rem 1fr;
  }
  .skipped:last-child p {
    display: block;
  }
}
</style>
