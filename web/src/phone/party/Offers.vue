<script setup lang="ts">
import { useAction } from '../../api/action'
import { api } from '../../api/client'
import { MakeOfferLimits } from '../../api/lengths'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { nameOfCode, readNames } from '../../district/names'
import AppForm from '../../forms/AppForm.vue'
import CheckboxField from '../../forms/CheckboxField.vue'
import { useForm } from '../../forms/form'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { formatFullDate } from '../../time/format'
import ErrorMessage from '../../ui/ErrorMessage.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import { t } from './words'

// Party members' offers of service (在职党员社区报到). The phone may be shared, so there is no cache or draft.

const offersQuery = useQuery(() => '/party/offers')
const offers = offersQuery.data
const form = useForm({
  draft: false,
  initial: { offer: '', reach: '', home: '', certificate: '', as_volunteer: false },
})
const { values } = form
const ending = useAction()
void readNames()

async function sendOffer() {
  await form.post('/party/offers', { ...values, home: values.home || null, certificate: values.certificate || null })
  void offersQuery.refresh()
}

const endOffer = (offer: { offer_id: string }) =>
  ending.run(async () => {
    await api.post(url('/party/offers/{offer_id}/end', offer), {})
    await offersQuery.refresh()
  })
</script>

<template>
  <Frame :title="t.title" back="/volunteers">
    <div class="stack">
      <p class="soft">{{ t.how }}</p>
      <Listing :query="offersQuery" :empty="false" empty-text="">
        <template v-if="offers">
          <section v-for="offer in offers.items" :key="offer.offer_id" class="card">
            <div>
              <h2>{{ offer.offer }}</h2>
              <p class="soft">
                {{
                  [t.states[offer.state], nameOfCode(offer.community), nameOfCode(offer.home)]
                    .filter(Boolean)
                    .join(' · ')
                }}
              </p>
            </div>
            <p v-for="(service, index) in offer.services" :key="index">
              {{ formatFullDate(service.day) }} · {{ service.what }} · {{ t.minutes(service.minutes) }}
            </p>
            <button v-if="offer.state !== 'ended'" type="button" class="button" @click="endOffer(offer)">
              {{ t.end }}
            </button>
          </section>
          <details class="fold" :open="!offers.items.length">
            <summary>{{ offers.items.length ? t.another : t.send }}</summary>
            <AppForm class="card" :form="form" :action="sendOffer" :submit-label="t.send">
              <TextField
                v-model="values.offer"
                name="offer"
                :label="t.offer"
                rows="3"
                v-bind="MakeOfferLimits.offer"
                required
              />
              <TextField v-model="values.reach" name="reach" :label="t.reach" v-bind="MakeOfferLimits.reach" required />
              <SelectField v-model="values.home" :label="t.home">
                <option value="">{{ t.noHome }}</option>
                <option v-for="code in offers.homes" :key="code" :value="code">{{ nameOfCode(code) }}</option>
              </SelectField>
              <TextField
                v-model="values.certificate"
                name="certificate"
                :label="t.certificate"
                v-bind="MakeOfferLimits.certificate"
              />
              <CheckboxField v-model="values.as_volunteer" :label="t.asVolunteer" />
            </AppForm>
          </details>
        </template>
      </Listing>
      <ErrorMessage :error="ending.error" />
    </div>
  </Frame>
</template>
