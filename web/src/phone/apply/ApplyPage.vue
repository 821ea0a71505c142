<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../case/application/sending/words'
import { id } from '../../router/router'
import { account, renewing } from '../../session/session'
import LinkCard from '../../ui/LinkCard.vue'
import Listing from '../../ui/Listing.vue'
import Frame from '../Frame.vue'
import ApplyForm from './ApplyForm.vue'

// A resident chooses a service of the catalogue, and then applies for it.

const catalogue = useQuery(() => '/catalogue')
const home = useQuery(() => url('/me/home', { members: true }), { isPrivate: true })
const services = computed(() => catalogue.data.value?.items.filter(each => each.offered) ?? [])
const service = computed(() => services.value.find(each => each.code === id.value))
const members = computed(() => home.data.value?.members ?? [])
</script>

<template>
  <Frame :back="service ? '/apply' : '/'">
    <div class="stack">
      <h1>{{ service?.name ?? t.title }}</h1>
      <template v-if="account?.shared_phone">
        <p>{{ t.proofNeeded }}</p>
        <button type="button" class="button main" @click="renewing = true">{{ t.signInAgain }}</button>
      </template>
      <Listing v-else :query="home" :empty="!members.length" :empty-text="t.notRegistered">
        <ApplyForm v-if="service" :key="service.code" :service="service" :members="members" />
        <Listing v-else :query="catalogue" :empty="!services.length" :empty-text="t.noServices">
          <ul class="stack" :aria-label="t.chooseService">
            <LinkCard
              v-for="each in services"
              :key="each.code"
              :href="`/apply/${each.code}`"
              :title="each.name"
              :note="each.eligibility"
              state=""
            />
          </ul>
        </Listing>
      </Listing>
    </div>
  </Frame>
</template>
