<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { isTooShort } from '../../api/limits'
import { url, type Target } from '../../api/routes'
import { localDay } from '../../api/time'
import { HandInErrandLimits, TakeErrandLimits } from '../../api/lengths'
import { draft } from '../../outbox/draft'
import { keep, type Made } from '../../outbox/outbox'
import { prefilled } from '../../shell/prefill'
import { go, id } from '../../shell/router'
import { account } from '../../shell/session'
import { dayOf } from '../../words/time'
import { nameOf } from '../../words/words'
import Person from '../care/Person.vue'
import Frame from '../Frame.vue'
import End from './End.vue'
import { said as text } from './words'

/** 民事代办: somebody authorises the grid worker; papers go out, and come back. */
const DAYS = 30
const isNew = id.value === 'new'
const lastDay = localDay(DAYS)
const begun = prefilled()
const form = draft(
  `errand ${id.value}`,
  { household: null as string | null, person: null as string | null, about: '', scope: '', deputy: '', until: lastDay, originals: '', copies: '', signed: false, office: '' },
  [],
  // What was left unfinished for somebody else does not belong into this authorisation.
  'person' in begun,
)
const { said } = form
Object.assign(said.value, begun)
const fault = ref('')

const round = read(() => '/round')
const homes = read(() => '/round/homes')
const errand = computed(() => round.answer.value?.items.find(({ commitment_id: each }) => each === id.value))
const address = computed(() => {
  const given = errand.value?.address
  return given ? nameOf({ name_zh: given.zh, name_en: given.en }) : nameOf(homes.answer.value?.items.find(({ code }) => code === said.value.household))
})
const agent = computed(() => account.value?.display_name ?? '')
const linesOf = (typed: string) => typed.split('\n').map(line => line.trim()).filter(Boolean)

async function take() {
  const { household, about, scope, deputy, until, originals, copies, signed } = said.value
  const isWhole = household && !isTooShort(about, TakeErrandLimits.about) && !isTooShort(scope, TakeErrandLimits.scope) && !isTooShort(deputy, TakeErrandLimits.deputy)
  fault.value = isWhole ? (signed ? '' : text.needsSignature) : text.needsAll
  if (fault.value) return
  const body = { household: household!, person_id: said.value.person, about: about.trim(), scope: scope.trim(), deputy: deputy.trim(), until, signed, originals: linesOf(originals), copies: linesOf(copies) }
  await keep({ kind: 'errand', path: '/round/errands', title: [address.value, about.trim()].join(' · '), body, draft: form })
  go('/today')
}

async function step<T extends Target<'post'>>(path: T, body: Made<NoInfer<T>>['body']) {
  await keep<T>({ kind: 'errand', path, title: errand.value!.about, body })
  go('/today')
}
const print = () => window.print()
</script>

<template>
  <Frame back="/today">
    <form v-if="isNew" novalidate @submit.prevent="take">
      <h1>{{ text.takeErrand }}</h1>
      <Person v-model="said.person" v-model:household="said.household" :label="text.home" />
      <p v-if="said.household" class="soft">{{ said.person ? text.principalReads : text.choosePrincipal }}</p>
      <div class="field">
        <label for="about">{{ text.matter }}</label>
        <input id="about" v-model="said.about" class="input" v-bind="TakeErrandLimits.about" :placeholder="text.matterHow">
      </div>
      <div class="field">
        <label for="scope">{{ text.scope }}</label>
        <input id="scope" v-model="said.scope" class="input" v-bind="TakeErrandLimits.scope" :placeholder="text.scopeHow">
      </div>
      <div class="field">
        <label for="deputy">{{ text.deputy }}</label>
        <input id="deputy" v-model="said.deputy" class="input" v-bind="TakeErrandLimits.deputy">
      </div>
      <div class="field">
        <label for="until">{{ text.until }}</label>
        <input id="until" v-model="said.until" class="input" type="date">
      </div>
      <div class="field">
        <label for="originals">{{ text.originals }}</label>
        <textarea id="originals" v-model="said.originals" class="input" rows="2" :placeholder="text.originalsHow" />
      </div>
      <div class="field">
        <label for="copies">{{ text.copies }}</label>
        <textarea id="copies" v-model="said.copies" class="input" rows="2" :placeholder="text.copiesHow" />
      </div>
      <button type="button" class="button" @click="print">{{ text.printIt }}</button>
      <label class="tick"><input v-model="said.signed" type="checkbox"><span>{{ text.isSigned }}</span></label>
      <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
      <button class="button main">{{ text.save }}</button>
    </form>
    <article v-else-if="errand?.errand">
      <header>
        <h1>{{ errand.about }}</h1>
        <p class="soft">{{ [address, errand.errand.office ? text.withOffice(errand.errand.office) : text.untilDay(dayOf(errand.due_on))].join(' · ') }}</p>
      </header>
      <dl class="card">
        <div><dt class="soft">{{ text.scope }}</dt><dd>{{ errand.errand.scope }}</dd></div>
        <div><dt class="soft">{{ text.deputy }}</dt><dd>{{ errand.errand.deputy }}</dd></div>
        <div v-if="errand.errand.originals.length"><dt class="soft">{{ text.originals }}</dt><dd v-for="each in errand.errand.originals" :key="each">{{ each }}</dd></div>
        <div v-if="errand.errand.copies.length"><dt class="soft">{{ text.copies }}</dt><dd v-for="each in errand.errand.copies" :key="each">{{ each }}</dd></div>
      </dl>
      <p v-if="errand.lapsed" class="label">{{ text.lapsed }}</p>
      <form v-else-if="errand.state === 'open'" class="card" @submit.prevent="step(url('/round/{commitment_id}/submission', errand), { office: said.office.trim() })">
        <label for="office" class="label">{{ text.office }}</label>
        <input id="office" v-model="said.office" class="input" v-bind="HandInErrandLimits.office">
        <button class="button" :disabled="isTooShort(said.office, HandInErrandLimits.office)">{{ text.handIn }}</button>
      </form>
      <form class="card" @submit.prevent="step(url('/round/{commitment_id}/completion', errand), { signed: true })">
        <label class="tick"><input v-model="said.signed" type="checkbox"><span>{{ text.returned }}</span></label>
        <button class="button main" :disabled="!said.signed">{{ text.finish }}</button>
      </form>
      <End v-if="!errand.errand.originals.length" :id="id" :title="errand.about" />
    </article>
    <section class="paper">
      <h1>{{ text.authorisation }}</h1>
      <p>{{ text.authorise(agent, said.deputy || '＿＿＿＿') }}</p>
      <p>{{ text.matter }}：{{ said.about || '＿＿＿＿' }}</p>
      <p>{{ text.scope }}：{{ said.scope || '＿＿＿＿' }}</p>
      <p>{{ text.until }}：{{ dayOf(said.until) }}</p>
      <p v-for="each in linesOf(said.originals)" :key="each">{{ text.originals }}：{{ each }}</p>
      <p>{{ text.principal }}：{{ address || '＿＿＿＿' }}</p>
      <p class="sign">{{ text.signature }}＿＿＿＿＿＿　{{ text.signedOn }}＿＿＿＿＿＿</p>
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
