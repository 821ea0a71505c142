<script setup lang="ts">
import { computed } from 'vue'
import { useQuery, type Query } from '../../api/query'
import { url, type Answer } from '../../api/routes'
import { t } from '../../case/application/sending/words'
import { account, renewing } from '../../session/session'
import ItemRow from '../../ui/ItemRow.vue'
import Listing from '../../ui/Listing.vue'
import ApplyForm from './ApplyForm.vue'

type Catalogue = Answer<'/catalogue'>

/** The services that a resident can apply for, or the form for the chosen `service`. */
const props = defineProps<{ catalogue: Query<Catalogue>; service?: Catalogue['items'][number] | undefined }>()

const home = useQuery(() => url('/me/home', { members: true }))
const services = computed(() => props.catalogue.data.value?.items.filter(each => each.offered) ?? [])
const members = computed(() => home.data.value?.members ?? [])
</script>

<template>
  <div v-if="account?.shared_phone" class="card">
    <p>{{ t.proofNeeded }}</p>
    <button type="button" class="button main" @click="renewing = true">{{ t.signInAgain }}</button>
  </div>
  <Listing v-else :query="home" :empty="!members.length" :empty-text="t.notRegistered">
    <template v-if="members.length">
      <ApplyForm v-if="service" :key="service.code" :service="service" :members="members" />
      <Listing v-else :query="catalogue" :empty="!services.length" :empty-text="t.noServices">
        <ul class="card rows" :aria-label="t.chooseService">
          <li v-for="each in services" :key="each.code">
            <ItemRow :to="`/apply/${each.code}`" :title="each.name" :facts="[each.eligibility]" chevron />
          </li>
        </ul>
      </Listing>
    </template>
  </Listing>
</template>

<style scoped>
/* Who may apply is never cut off. */
ul.card.rows :deep(.facts) {
  display: block;
}
</style>
