<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { api } from '../../api/client'
import { url } from '../../api/routes'
import type { CorrectionPage, DataRequestItem, EarlierValue, PersonView, RevealPage, SignOuts } from '../../api/types'
import { findBuilding } from '../../place/buildingOfHome'
import { formatDateTime, formatFullDate } from '../../time/format'
import ActionMenu from '../../ui/ActionMenu.vue'
import { localized, inChinese, nameOf } from '../../words/words'
import PhoneHistory from '../phones/PhoneHistory.vue'
import CorrectionForm from './CorrectionForm.vue'
import DataExportForm from './DataExportForm.vue'
import DataRequestAnswer from './DataRequestAnswer.vue'
import DataRequestForm from './DataRequestForm.vue'
import DeathForm from './DeathForm.vue'
import MoveForm from './MoveForm.vue'
import PersonDetails from './PersonDetails.vue'
import PersonFacts from './PersonFacts.vue'
import { canEditRegister, canSeeFacts } from './register'
import SignOutForm from './SignOutForm.vue'
import WindowCodeForm from './WindowCodeForm.vue'
import { t } from './words'

/** A resident's page: their record, the actions on it, and logs of corrections, sign-outs and reveals. */
const props = defineProps<{ person: PersonView; requests: DataRequestItem[] }>()
const emit = defineEmits<{ changed: []; deleted: []; left: [message: string]; choose: [key: string] }>()

const FORMS = {
  correct: CorrectionForm,
  move: MoveForm,
  death: DeathForm,
  handOut: DataExportForm,
  dataRequest: DataRequestForm,
  signOut: SignOutForm,
  windowCode: WindowCodeForm,
}
const openForm = ref<keyof typeof FORMS>()
const corrections = ref<CorrectionPage['items']>([])
const reveals = ref<RevealPage['items']>([])
const signOuts = ref<SignOuts['items']>([])
const homeName = ref('')
const notice = ref('')

const summary = computed(() => {
  const { died_on, household, relation, born_in } = props.person
  if (died_on) return t.died
  return household ? [t.relations[relation ?? ''], t.born(born_in)].filter(Boolean).join(' · ') : t.away
})

function describeEarlier(earlier: EarlierValue): string {
  if (earlier.field === 'facts') return t.factsChanged
  const label = t.fields[earlier.field] ?? earlier.field
  const value = formatOldValue(earlier)
  return value ? t.was(label, value) : t.entered(label)
}

function formatOldValue({ field, value, place }: EarlierValue): string {
  if (place) return localized(place)
  if (!value) return ''
  if (field === 'relation') return t.relations[value] ?? value
  return /^\d{4}-\d\d-\d\d$/.test(value) ? formatFullDate(value) : value
}
const formatFieldNames = (fields: string[]) =>
  fields.map(each => t.fields[each] ?? each).join(inChinese() ? '、' : ', ')

async function loadReveals() {
  reveals.value =
    (await api.get(url('/people/{person_id}/reveals', props.person)).catch(() => null))?.items ?? reveals.value
}

watch(
  () => props.person,
  async ({ person_id: id, household }) => {
    homeName.value = household ? nameOf(findBuilding(household)) || t.fields.household! : ''
    void loadReveals()
    const [correctionPage, signOutPage, homePage] = await Promise.all([
      api.get(url('/people/{person_id}/corrections', { person_id: id })).catch(() => null),
      api.get(url('/people/{person_id}/sign-outs', { person_id: id })).catch(() => null),
      household ? api.get(url('/homes', { place: household })).catch(() => null) : null,
    ])
    corrections.value = correctionPage?.items ?? []
    signOuts.value = signOutPage?.items ?? []
    homeName.value = nameOf(homePage?.items[0]) || homeName.value
  },
  { immediate: true },
)

const onLeft = (message: string) => emit('left', message)

function onDone(message: string, isDeleted = false) {
  notice.value = message
  openForm.value = undefined
  if (isDeleted) emit('deleted')
  else emit('changed')
}
</script>

<template>
  <article class="person">
    <header>
      <button
        v-if="person.household"
        type="button"
        class="button plain above"
        @click="emit('choose', person.household)"
      >
        ‹ {{ homeName }}
      </button>
      <h2>{{ person.name }}</h2>
      <p class="soft">{{ summary }}</p>
    </header>
    <section>
      <h3>{{ t.onRecord }}</h3>
      <PersonDetails
        :person="person"
        :home="homeName"
        @revealed="loadReveals"
        @open-home="emit('choose', person.household!)"
      />
    </section>
    <aside v-if="canEditRegister()">
      <p v-if="notice" class="done" role="status">{{ notice }}</p>
      <component
        :is="FORMS[openForm]"
        v-if="openForm"
        :person="person"
        v-on="openForm === 'move' ? { left: onLeft } : {}"
        @done="onDone"
        @cancel="openForm = undefined"
      />
      <template v-else>
        <DataRequestAnswer
          v-for="each in requests"
          :key="each.request_id + each.state"
          :request="each"
          @answered="onDone"
        />
        <button type="button" class="button" @click="openForm = 'correct'">{{ t.correct }}</button>
        <button v-if="!person.died_on" type="button" class="button" @click="openForm = 'move'">{{ t.moveOut }}</button>
        <button v-if="!person.died_on" type="button" class="button" @click="openForm = 'windowCode'">
          {{ t.windowCode }}
        </button>
        <button type="button" class="button" @click="openForm = 'death'">
          {{ person.died_on ? t.undoDeath : t.recordDeath }}
        </button>
        <ActionMenu align-start>
          <button type="button" class="button" @click="openForm = 'handOut'">{{ t.handOut }}</button>
          <button type="button" class="button" @click="openForm = 'dataRequest'">{{ t.noteRequest }}</button>
          <button v-if="!person.died_on" type="button" class="button" @click="openForm = 'signOut'">
            {{ t.signOut }}
          </button>
        </ActionMenu>
      </template>
    </aside>
    <section v-if="canSeeFacts()">
      <h3>{{ t.fields.facts }}</h3>
      <PersonFacts :key="person.person_id" :person="person" @revealed="loadReveals" @changed="emit('changed')" />
    </section>
    <PhoneHistory :key="person.person_id" :person="person" />
    <section v-if="corrections.length">
      <h3>{{ t.history }}</h3>
      <ol>
        <li v-for="each in corrections" :key="each.at">
          <p v-for="earlier in each.earlier" :key="earlier.field">
            {{ describeEarlier(earlier) }}
          </p>
          <p class="soft">{{ formatDateTime(each.at) }} · {{ localized(each.stock_reason) || each.reason }}</p>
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
          <p>
            <b v-if="each.name">{{ each.name }}</b>
            {{ formatFieldNames(each.fields) }}
          </p>
          <p class="soft">{{ formatDateTime(each.at) }} · {{ localized(each.stock_reason) || each.reason }}</p>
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
aside :deep(h3) {
  margin: 0;
  font-size: var(--size-m);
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
