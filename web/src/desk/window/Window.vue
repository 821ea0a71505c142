<script setup lang="ts">
import { computed, ref } from 'vue'
import { read } from '../../api/answers'
import { attempt } from '../../api/attempt'
import { ReportCaseLimits } from '../../api/lengths'
import { draft } from '../../outbox/draft'
import Person from '../../phone/care/Person.vue'
import Watches from '../../phone/care/Watches.vue'
import { said as care } from '../../phone/care/words'
import Item from '../../phone/decide/Item.vue'
import Nearby from '../../phone/Nearby.vue'
import { said as ofRound } from '../../phone/round/words'
import { dayOf } from '../../words/time'
import { said as ofCalls } from '../calls/words'
import Frame from '../Frame.vue'
import { blank, takeMatter } from './matter'
import PaperForms from './PaperForms.vue'
import { said } from './words'

/** 前台一口受理: one form for whatever somebody comes with, and beside it what is open for their household. */
const form = draft('window', blank(), [])
const given = form.said
const homes = read(() => '/round/homes', { isTold: true }).answer
const round = read(() => '/round').answer
const home = computed(() => homes.value?.items.find(({ code }) => code === given.value.household))
const open = computed(() => round.value?.items.filter(each => home.value && each.household === home.value.code) ?? [])
const taken = ref('')
const sending = attempt()

const submit = () => sending.run(async () => {
  taken.value = ''
  if (!home.value || !given.value.person) throw new Error(said.needsWho)
  const receipt = await takeMatter(given.value, home.value)
  taken.value = [said.taken(receipt?.number ?? ''), receipt?.danger && ofCalls.dangerHeard].filter(Boolean).join(' ')
  form.clear()
})
const print = () => window.print()
</script>

<template>
  <Frame :title="said.title" class="unprinted">
    <article class="page">
      <header>
        <h2>{{ said.title }}</h2>
        <p class="soft">{{ said.how }} <a href="/desk/calls">{{ said.stranger }}</a></p>
      </header>
      <form @submit.prevent="submit">
        <Person v-model="given.person" v-model:household="given.household" :label="said.who" />
        <fieldset class="field">
          <legend>{{ said.kind }}</legend>
          <div class="wrap">
            <label v-for="(name, code) in said.kinds" :key="code"><input v-model="given.kind" class="unseen" type="radio" name="kind" :value="code"><span class="button">{{ name }}</span></label>
          </div>
          <p class="soft">{{ said.next[given.kind] }}</p>
        </fieldset>
        <div class="field">
          <label for="text">{{ said.text }}</label>
          <textarea id="text" v-model="given.text" class="input" rows="3" v-bind="ReportCaseLimits.text" required />
        </div>
        <label class="tick"><input v-model="given.settled" type="checkbox"><span>{{ said.settled }}</span></label>
        <label v-if="!given.settled && !['help', 'errand'].includes(given.kind)" class="tick"><input v-model="given.confidential" type="checkbox"><span>{{ said.confidential }}</span></label>
        <p v-if="sending.fault" class="fault" role="alert">{{ sending.fault }}</p>
        <div class="wrap"><button class="button main" :disabled="sending.busy">{{ said.save }}</button><p role="status">{{ given.household ? '' : taken }}</p></div>
      </form>
      <section class="beside">
        <h3>{{ said.now }}</h3>
        <p v-if="!home" class="soft">{{ said.nothingOpen }}</p>
        <Watches :of="home ? { household: home.code } : {}" />
        <ul class="stack">
          <Item
            v-for="each in open"
            :key="each.commitment_id"
            :href="each.errand ? `/errands/${each.commitment_id}` : `/diary/${each.household}${each.kind === 'promise' ? `#${each.commitment_id}` : ''}`"
            :title="each.confidential ? ofRound.confidential : each.about"
            note=""
            :state="each.errand?.office ? ofRound.withOffice(each.errand.office) : dayOf(each.due_on)"
          />
        </ul>
        <Nearby v-if="given.kind === 'report'" :category="null" :point="null" :grid="home?.grid ?? null" :text="given.text" />
      </section>
      <section class="history">
        <h3>{{ said.fromPaper }}</h3>
        <div class="wrap">
          <a class="button" href="/diary/new">{{ said.visit }}</a>
          <a class="button" href="/errands/new">{{ ofRound.authorisation }}</a>
          <a class="button" href="/watches/new">{{ care.agree }}</a>
          <a class="button" href="/volunteers">{{ care.volunteers }}</a>
          <button type="button" class="button plain" @click="print">{{ said.printForms }}</button>
        </div>
      </section>
    </article>
    <PaperForms />
  </Frame>
</template>

<style scoped>
@media (max-width: 59.99rem) {
  header {
    padding-top: var(--gap-4);
  }
}
</style>
