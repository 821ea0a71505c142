<script setup lang="ts">
import { ref, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CorrectionPage, DataRequestItem, PersonView, RevealPage, SignOuts } from '../../api/types'
import { formatDateTime, formatFullDate } from '../../time/format'
import { inChinese, nameOf } from '../../words/words'
import PhoneChanges from '../phones/OfPerson.vue'
import Answer from './Answer.vue'
import Ask from './Ask.vue'
import Correct from './Correct.vue'
import Facts from './Facts.vue'
import { isKeeper, buildingOf } from './found'
import HandOut from './HandOut.vue'
import Move from './Move.vue'
import SignOut from './SignOut.vue'
import WindowCode from './WindowCode.vue'
import { t } from './words'

/** What is on record of somebody, what it was before, who has seen it without a mask; a correction, a move. */
const props = defineProps<{ person: PersonView; requests: DataRequestItem[] }>()
const emit = defineEmits<{ changed: []; deleted: []; choose: [key: string] }>()

const STEPS = { correct: Correct, move: Move, handOut: HandOut, ask: Ask, signOut: SignOut, windowCode: WindowCode }
const step = ref<keyof typeof STEPS>()
const corrections = ref<CorrectionPage['items']>([])
const reveals = ref<RevealPage['items']>([])
const signOuts = ref<SignOuts['items']>([])
const home = ref('')
const done = ref('')

const was = (field: string, value: string | null) =>
  !value
    ? t.none
    : field === 'relation'
      ? (t.relations[value] ?? value)
      : /^\d{4}-\d\d-\d\d$/.test(value)
        ? formatFullDate(value)
        : value
const fieldsOf = (fields: string[]) => fields.map(each => t.fields[each] ?? each).join(inChinese() ? '、' : ', ')

async function readReveals() {
  reveals.value =
    (await api.get(url('/people/{person_id}/reveals', props.person)).catch(() => null))?.items ?? reveals.value
}

watch(
  () => props.person,
  async ({ person_id: id, household }) => {
    home.value = household ? nameOf(buildingOf(household)) || t.fields.household! : ''
    void readReveals()
    const [changed, ended, found] = await Promise.all([
      api.get(url('/people/{person_id}/corrections', { person_id: id })).catch(() => null),
      api.get(url('/people/{person_id}/sign-outs', { person_id: id })).catch(() => null),
      household ? api.get(url('/homes', { place: household })).catch(() => null) : null,
    ])
    corrections.value = changed?.items ?? []
    signOuts.value = ended?.items ?? []
    home.value = nameOf(found?.items[0]) || home.value
  },
  { immediate: true },
)

function finish(what: string, isDeleted = false) {
  done.value = what
  step.value = undefined
  if (isDeleted) emit('deleted')
  else emit('changed')
}
</script>

<template>
  <article class="person">
    <header>
      <button v-if="person.household" type="button" class="button plain above" @click="emit('choose', person.household)">‹ {{ home }}</button>
      <h2>{{ person.name }}</h2>
      <p class="soft">{{ person.died_on ? t.died : person.household ? [t.relations[person.relation ?? ''], t.born(person.born_in)].filter(Boolean).join(' · ') : t.away }}</p>
    </header>
    <section>
      <h3>{{ t.onRecord }}</h3>
      <Facts :person="person" :home="home" @revealed="readReveals" @home="emit('choose', person.household!)" />
    </section>
    <aside v-if="isKeeper()">
      <p v-if="done" class="done" role="status">{{ done }}</p>
      <component :is="STEPS[step]" v-if="step" :person="person" @done="finish" @cancel="step = undefined" />
      <template v-else>
        <Answer v-for="each in requests" :key="each.request_id + each.state" :request="each" @answered="finish" />
        <button type="button" class="button" @click="step = 'correct'">{{ t.correct }}</button>
        <button v-if="!person.died_on" type="button" class="button" @click="step = 'move'">{{ t.moveOut }}</button>
        <button type="button" class="button" @click="step = 'handOut'">{{ t.handOut }}</button>
        <button type="button" class="button" @click="step = 'ask'">{{ t.noteRequest }}</button>
        <button v-if="!person.died_on" type="button" class="button" @click="step = 'windowCode'">{{ t.windowCode }}</button>
        <button v-if="!person.died_on" type="button" class="button" @click="step = 'signOut'">{{ t.signOut }}</button>
      </template>
    </aside>
    <PhoneChanges :key="person.person_id" :person="person" />
    <section v-if="corrections.length">
      <h3>{{ t.history }}</h3>
      <ol>
        <li v-for="each in corrections" :key="each.at">
          <p v-for="earlier in each.earlier" :key="earlier.field">{{ t.was(t.fields[earlier.field] ?? earlier.field, earlier.place ? nameOf({ name_zh: earlier.place.zh, name_en: earlier.place.en }) : was(earlier.field, earlier.value)) }}</p>
          <p class="soft">{{ formatDateTime(each.at) }} · {{ each.reason }}</p>
        </li>
      </ol>
    </section>
    <section v-if="signOuts.length">
      <h3>{{ t.signOuts }}</h3>
      <ol>
        <li v-for="each in signOuts" :key="each.at">
          <p>{{ t.signOutCauses[each.cause] }}</p>
          <p class="soft">{{ [formatDateTime(each.at), each.name].filter(Boolean).join(' · ') }}</p>
        </li>
      </ol>
    </section>
    <section v-if="reveals.length">
      <h3>{{ t.seen }}</h3>
      <ol>
        <li v-for="each in reveals" :key="each.at">
          <p><b v-if="each.name">{{ each.name }}</b> {{ fieldsOf(each.fields) }}</p>
          <p class="soft">{{ formatDateTime(each.at) }} · {{ each.reason }}</p>
        </li>
      </ol>
    </section>
  </article>
</template>

<style scoped>
.person {
  display: grid;
  align-items: start;
  gap: var(--gap-6) var(--gap-12);
  padding: var(--gap-4) var(--gap-4) var(--gap-8);
  grid-template-columns: minmax(0, 1fr);
}
h2 {
  font-size: var(--size-xl);
}
h3 {
  margin: 0 0 var(--gap-3);
  font-size: var(--size-l);
}
.above {
  margin-left: calc(-1 * var(--gap-4));
}
aside {
  display: grid;
  gap: var(--gap-3);
  grid-template-columns: repeat(auto-fit, minmax(min(11rem, 100%), 1fr));
}
aside > :not(.button) {
  grid-column: 1 / -1;
}
li {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}
.done {
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--round);
  background: var(--river-pale);
  color: var(--river-deep);
}
@media (min-width: 75rem) {
  .person {
    max-width: 66rem;
    margin: 0 auto;
    padding: var(--gap-6) var(--gap-8) var(--gap-12);
    grid-template-columns: minmax(0, 1fr) 19rem;
  }
  header {
    grid-column: 1 / -1;
  }
  section {
    grid-column: 1;
  }
  aside {
    grid-column: 2;
    grid-row: 2 / span 4;
  }
}
/* Large letters need the whole width. */
:root[data-elder] .person {
  grid-template-columns: minmax(0, 1fr);
}
:root[data-elder] aside {
  grid-area: auto;
}
</style>
