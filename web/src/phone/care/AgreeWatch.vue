<script setup lang="ts">
import { ref } from 'vue'
import { AgreeWatchLimits } from '../../api/lengths'
import Person from '../../care/Person.vue'
import { t as ofRound } from '../../care/round/words'
import { t } from '../../care/words'
import { draft } from '../../forms/legacyDraft'
import { enqueue } from '../../outbox/outbox'
import { readHomes } from '../../place/offlineLedger'
import { navigate } from '../../router/router'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Frame from '../Frame.vue'

/** 守望结对: somebody, two neighbours, the days and the hour. */
const HOURS = Array.from({ length: 16 }, (_, at) => at + 6)
const people = [0, 1, 2].map(() => ({ household: null as string | null, id: null as string | null }))
const form = draft('watch', { people, weekdays: [1, 2, 3, 4, 5, 6, 7], hour: 9, about: '', kin: '', signed: false }, [])
const fields = form.fields
const fault = ref('')
const homes = readHomes().answer

async function agree() {
  const { people: chosen, kin, ...terms } = fields.value
  const [elder, ...neighbours] = new Set(chosen.flatMap(({ id }) => id || []))
  fault.value = neighbours.length === 2 && terms.weekdays.length ? '' : t.needsAll
  if (fault.value) return
  const body = {
    ...terms,
    weekdays: [...terms.weekdays],
    person_id: elder!,
    neighbours,
    ...(kin.trim() && { kin_phone: kin }),
  }
  await enqueue({ kind: 'watch', path: '/watches', title: t.agree, body, draft: form })
  navigate('/today')
}
</script>

<template>
  <Frame back="/today">
    <div v-if="homes?.items.length === 0" class="stack">
      <h1>{{ t.agree }}</h1>
      <p class="card" role="status">{{ ofRound.noHomes }}</p>
    </div>
    <form v-else class="stack" @submit.prevent="agree">
      <h1>{{ t.agree }}</h1>
      <Person v-for="(each, at) in fields.people" :key="at" v-model="each.id" v-model:household="each.household" :label="[t.elder, ...t.neighbours][at]!" />
      <fieldset class="field">
        <legend>{{ t.days }}</legend>
        <div class="wrap">
          <label v-for="(name, at) in t.weekdays" :key="at"><input v-model="fields.weekdays" class="unseen" type="checkbox" :value="at + 1"><span class="button">{{ name }}</span></label>
        </div>
      </fieldset>
      <div class="field">
        <label for="hour">{{ t.hour }}</label>
        <select id="hour" v-model="fields.hour" class="input"><option v-for="hour in HOURS" :key="hour" :value="hour">{{ hour }}:00</option></select>
      </div>
      <div class="field">
        <label for="about">{{ t.sign }}</label>
        <input id="about" v-model="fields.about" class="input" v-bind="AgreeWatchLimits.about" required :placeholder="t.signHow">
      </div>
      <div class="field">
        <label for="kin">{{ t.kin }}</label>
        <input id="kin" v-model="fields.kin" class="input" type="tel" v-bind="AgreeWatchLimits.kin_phone" autocomplete="off">
        <p class="soft">{{ t.kinHow }}</p>
      </div>
      <label class="tick"><input v-model="fields.signed" type="checkbox" required><span>{{ t.agreed }}<small class="soft">{{ t.rescue }}</small></span></label>
      <ErrorMessage :error="fault" />
      <button class="button main">{{ t.save }}</button>
    </form>
  </Frame>
</template>
