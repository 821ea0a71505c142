<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { isTooShort } from '../../api/limits'
import { url, type Target } from '../../api/routes'
import { localDay } from '../../api/time'
import { HandInErrandLimits, TakeErrandLimits } from '../../api/lengths'
import { draft } from '../../outbox/draft'
import { keep, type Submission } from '../../outbox/outbox'
import { prefilled } from '../../shell/prefill'
import { go, id } from '../../shell/router'
import { account } from '../../shell/session'
import { dayOf } from '../../words/time'
import { nameOf } from '../../words/words'
import Person from '../care/Person.vue'
import Frame from '../Frame.vue'
import End from './End.vue'
import { readHomes } from './stored'
import { t } from './words'

/** 民事代办: somebody authorises the grid worker; papers go out, and come back. */
const DAYS = 30
const isNew = id.value === 'new'
const lastDay = localDay(DAYS)
const begun = prefilled()
const form = draft(
  `errand ${id.value}`,
  {
    household: null as string | null,
    person: null as string | null,
    about: '',
    scope: '',
    deputy: '',
    until: lastDay,
    originals: '',
    copies: '',
    signed: false,
    office: '',
  },
  [],
  // What was left unfinished for somebody else does not belong into this authorisation.
  'person' in begun,
)
const { fields } = form
Object.assign(fields.value, begun)
const fault = ref('')

const round = read(() => '/round')
const homes = readHomes()
const errand = computed(() => round.answer.value?.items.find(({ commitment_id: each }) => each === id.value))
const address = computed(() => {
  const given = errand.value?.address
  return given
    ? nameOf({ name_zh: given.zh, name_en: given.en })
    : nameOf(homes.answer.value?.items.find(({ code }) => code === fields.value.household))
})
const agent = computed(() => account.value?.display_name ?? '')
const linesOf = (typed: string) =>
  typed
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean)

async function take() {
  const { household, about, scope, deputy, until, originals, copies, signed } = fields.value
  const isWhole =
    household &&
    !isTooShort(about, TakeErrandLimits.about) &&
    !isTooShort(scope, TakeErrandLimits.scope) &&
    !isTooShort(deputy, TakeErrandLimits.deputy)
  fault.value = isWhole ? (signed ? '' : t.needsSignature) : t.needsAll
  if (fault.value) return
  const body = {
    household: household!,
    person_id: fields.value.person,
    about: about.trim(),
    scope: scope.trim(),
    deputy: deputy.trim(),
    until,
    signed,
    originals: linesOf(originals),
    copies: linesOf(copies),
  }
  await keep({
    kind: 'errand',
    path: '/round/errands',
    title: [address.value, about.trim()].join(' · '),
    body,
    draft: form,
  })
  go('/today')
}

async function step<T extends Target<'post'>>(path: T, body: Submission<NoInfer<T>>['body']) {
  await keep<T>({ kind: 'errand', path, title: errand.value!.about, body })
  go('/today')
}
const print = () => window.print()
</script>

<template>
  <Frame back="/today">
    <form v-if="isNew" novalidate @submit.prevent="take">
      <h1>{{ t.takeErrand }}</h1>
      <Person v-model="fields.person" v-model:household="fields.household" :label="t.home" />
      <p v-if="fields.household" class="soft">{{ fields.person ? t.principalReads : t.choosePrincipal }}</p>
      <div class="field">
        <label for="about">{{ t.matter }}</label>
        <input id="about" v-model="fields.about" class="input" v-bind="TakeErrandLimits.about" :placeholder="t.matterHow">
      </div>
      <div class="field">
        <label for="scope">{{ t.scope }}</label>
        <input id="scope" v-model="fields.scope" class="input" v-bind="TakeErrandLimits.scope" :placeholder="t.scopeHow">
      </div>
      <div class="field">
        <label for="deputy">{{ t.deputy }}</label>
        <input id="deputy" v-model="fields.deputy" class="input" v-bind="TakeErrandLimits.deputy">
      </div>
      <div class="field">
        <label for="until">{{ t.until }}</label>
        <input id="until" v-model="fields.until" class="input" type="date">
      </div>
      <div class="field">
        <label for="originals">{{ t.originals }}</label>
        <textarea id="originals" v-model="fields.originals" class="input" rows="2" :placeholder="t.originalsHow" />
      </div>
      <div class="field">
        <label for="copies">{{ t.copies }}</label>
        <textarea id="copies" v-model="fields.copies" class="input" rows="2" :placeholder="t.copiesHow" />
      </div>
      <button type="button" class="button" @click="print">{{ t.printIt }}</button>
      <label class="tick"><input v-model="fields.signed" type="checkbox"><span>{{ t.isSigned }}</span></label>
      <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
      <button class="button main">{{ t.save }}</button>
    </form>
    <article v-else-if="errand?.errand">
      <header>
        <h1>{{ errand.about }}</h1>
        <p class="soft">{{ [address, errand.errand.office ? t.withOffice(errand.errand.office) : t.untilDay(dayOf(errand.due_on))].join(' · ') }}</p>
      </header>
      <dl class="card">
        <div><dt class="soft">{{ t.scope }}</dt><dd>{{ errand.errand.scope }}</dd></div>
        <div><dt class="soft">{{ t.deputy }}</dt><dd>{{ errand.errand.deputy }}</dd></div>
        <div v-if="errand.errand.originals.length"><dt class="soft">{{ t.originals }}</dt><dd v-for="each in errand.errand.originals" :key="each">{{ each }}</dd></div>
        <div v-if="errand.errand.copies.length"><dt class="soft">{{ t.copies }}</dt><dd v-for="each in errand.errand.copies" :key="each">{{ each }}</dd></div>
      </dl>
      <p v-if="errand.lapsed" class="label">{{ t.lapsed }}</p>
      <form v-else-if="errand.state === 'open'" class="card" @submit.prevent="step(url('/round/{commitment_id}/submission', errand), { office: fields.office.trim() })">
        <label for="office" class="label">{{ t.office }}</label>
        <input id="office" v-model="fields.office" class="input" v-bind="HandInErrandLimits.office">
        <button class="button" :disabled="isTooShort(fields.office, HandInErrandLimits.office)">{{ t.handIn }}</button>
      </form>
      <form class="card" @submit.prevent="step(url('/round/{commitment_id}/completion', errand), { signed: true })">
        <label class="tick"><input v-model="fields.signed" type="checkbox"><span>{{ t.returned }}</span></label>
        <button class="button main" :disabled="!fields.signed">{{ t.finish }}</button>
      </form>
      <End v-if="!errand.errand.originals.length" :id="id" :title="errand.about" />
    </article>
    <section class="paper">
      <h1>{{ t.authorisation }}</h1>
      <p>{{ t.authorise(agent, fields.deputy || '＿＿＿＿') }}</p>
      <p>{{ t.matter }}：{{ fields.about || '＿＿＿＿' }}</p>
      <p>{{ t.scope }}：{{ fields.scope || '＿＿＿＿' }}</p>
      <p>{{ t.until }}：{{ dayOf(fields.until) }}</p>
      <p v-for="each in linesOf(fields.originals)" :key="each">{{ t.originals }}：{{ each }}</p>
      <p>{{ t.principal }}：{{ address || '＿＿＿＿' }}</p>
      <p class="sign">{{ t.signature }}＿＿＿＿＿＿　{{ t.signedOn }}＿＿＿＿＿＿</p>
    </section>
  </Frame>
</template>

<style scoped>
form:not(.card),
article {
  display: grid;
  gap: var(--gap-6);
}
dl {
  gap: var(--gap-3);
}
.paper {
  display: none;
}
@media print {
  form,
  article {
    display: none !important;
  }
  .paper {
    display: grid;
    gap: 1.5em;
    font-size: 14pt;
  }
  .paper h1 {
    text-align: center;
  }
  .sign {
    margin-top: 3em;
  }
}
</style>
