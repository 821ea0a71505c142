<script setup lang="ts">
import { shallowRef } from 'vue'
import { useQuery } from '../../api/query'
import type { CatalogueItem } from '../../api/types'
import { nameOfCode, readNames } from '../../district/names'
import PageLayout from '../../ui/layout/PageLayout.vue'
import Listing from '../../ui/Listing.vue'
import ServiceForm from './ServiceForm.vue'
import { t } from './words'

// Lists and edits the services that people can apply for (办事指南).

void readNames(true)
const query = useQuery(() => '/catalogue')
const editing = shallowRef<{ item?: CatalogueItem } | null>(null)

function describeStatus(item: CatalogueItem): string {
  if (!item.offered) return item.withdrawn ? t.withdrawn : t.unavailable
  return item.is_example ? t.example : t.inForce
}

async function onSaved() {
  await query.refresh()
  editing.value = null
}
</script>

<template>
  <PageLayout :heading="t.title">
    <template #meta>{{ t.how }}</template>
    <ServiceForm
      v-if="editing"
      :item="editing.item"
      :category-codes="query.data.value?.categories ?? []"
      @saved="onSaved"
      @cancel="editing = null"
    />
    <div v-else class="stack">
      <div class="wrap">
        <button type="button" class="button" @click="editing = {}">{{ t.add }}</button>
        <a class="button plain" href="/public/services">{{ t.seePublic }}</a>
      </div>
      <Listing :query="query" :empty="false" empty-text="">
        <table class="table">
          <thead>
            <tr>
              <th v-for="heading in [t.name, t.department, t.days, t.status]" :key="heading" scope="col">
                {{ heading }}
              </th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="item in query.data.value?.items" :key="item.code">
              <td>
                <button type="button" class="button plain" @click="editing = { item }">{{ item.name }}</button>
              </td>
              <td>{{ nameOfCode(item.department) }}</td>
              <td>{{ item.working_days }}</td>
              <td>{{ describeStatus(item) }}</td>
            </tr>
          </tbody>
        </table>
      </Listing>
    </div>
  </PageLayout>
</template>
